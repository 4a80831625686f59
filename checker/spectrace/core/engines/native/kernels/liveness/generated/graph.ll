; made from da245e368da6ac6a95dcbb41600d2c1e0afad668439d2bf52e2fbced05e00cff
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @evaluate_cases(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, ptr readonly %7, i64 %8, i64 %9, ptr writeonly %10, i64 %11, i64 %12) nounwind {
  %14 = icmp slt i64 %11, 1
  br i1 %14, label %99, label %15
15:
  %16 = getelementptr i8, ptr %0, i64 392
  %17 = getelementptr i8, ptr %0, i64 64
  %18 = icmp slt i64 %8, 1
  %19 = icmp slt i64 %9, 1
  %20 = shl i64 3, %4
  %21 = inttoptr i64 %3 to ptr
  br label %24
22:
  %23 = icmp eq i64 %26, %11
  br i1 %23, label %99, label %24
24:
  %25 = phi i64 [ 0, %15 ], [ %26, %22 ]
  %26 = add nuw nsw i64 %25, 1
  %27 = load i64, ptr %16, align 8
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %99
31:
  %32 = load i64, ptr %17, align 8
  %33 = load i64, ptr %0, align 8
  %34 = add nsw i64 %25, %2
  %35 = shl i64 %34, 3
  %36 = mul i64 %35, %33
  %37 = add nsw i64 %36, %32
  %38 = icmp sgt i64 %33, 3
  br i1 %38, label %39, label %50
39:
  %40 = phi i64 [ %47, %39 ], [ 0, %31 ]
  %41 = shl nsw i64 %40, 3
  %42 = add nsw i64 %41, %37
  %43 = add nsw i64 %41, %5
  %44 = inttoptr i64 %42 to ptr
  %45 = load <4 x i64>, ptr %44, align 8
  %46 = inttoptr i64 %43 to ptr
  store <4 x i64> %45, ptr %46, align 8
  %47 = add nuw nsw i64 %40, 4
  %48 = add nuw nsw i64 %40, 8
  %49 = icmp sgt i64 %48, %33
  br i1 %49, label %50, label %39
50:
  %51 = phi i64 [ 0, %31 ], [ %47, %39 ]
  %52 = and i64 %33, 2
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %62, label %54
54:
  %55 = shl nsw i64 %51, 3
  %56 = add nsw i64 %55, %37
  %57 = add nsw i64 %55, %5
  %58 = inttoptr i64 %56 to ptr
  %59 = load <2 x i64>, ptr %58, align 8
  %60 = inttoptr i64 %57 to ptr
  store <2 x i64> %59, ptr %60, align 8
  %61 = add nsw i64 %51, 2
  br label %62
62:
  %63 = phi i64 [ %61, %54 ], [ %51, %50 ]
  %64 = and i64 %33, 1
  %65 = icmp eq i64 %64, 0
  br i1 %65, label %79, label %66
66:
  %67 = shl i64 %63, 3
  %68 = add i64 %67, %37
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %67, %5
  %72 = inttoptr i64 %71 to ptr
  store i64 %70, ptr %72, align 8
  br label %79
73:
  %74 = tail call i64 %21(i64 %5, i64 0, i64 %20)
  %75 = ashr i64 %74, %4
  %76 = getelementptr i8, ptr %82, i64 %84
  %77 = trunc i64 %75 to i8
  store i8 %77, ptr %76, align 1
  %78 = icmp eq i64 %8, %85
  br i1 %78, label %22, label %83
79:
  br i1 %18, label %22, label %80
80:
  %81 = mul i64 %25, %12
  %82 = getelementptr i8, ptr %10, i64 %81
  br label %83
83:
  %84 = phi i64 [ 0, %80 ], [ %85, %73 ]
  %85 = add nuw nsw i64 %84, 1
  br i1 %19, label %73, label %86
86:
  %87 = mul i64 %84, %9
  %88 = getelementptr i64, ptr %7, i64 %87
  br label %89
89:
  %90 = phi i64 [ 0, %86 ], [ %91, %89 ]
  %91 = add nuw nsw i64 %90, 1
  %92 = add nsw i64 %90, %6
  %93 = getelementptr i64, ptr %88, i64 %90
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %92, 3
  %96 = add i64 %95, %5
  %97 = inttoptr i64 %96 to ptr
  store i64 %94, ptr %97, align 8
  %98 = icmp eq i64 %9, %91
  br i1 %98, label %73, label %89
99:
  %100 = phi i64 [ %11, %13 ], [ %25, %24 ], [ %11, %22 ]
  ret i64 %100
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %1, i64 136
  %7 = load i64, ptr %6, align 8
  %8 = shl nsw i64 %4, 3
  %9 = add nsw i64 %7, %8
  %10 = getelementptr i8, ptr %1, i64 120
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %1, i64 8
  %13 = load i64, ptr %12, align 8
  %14 = getelementptr i8, ptr %1, i64 128
  %15 = load i64, ptr %14, align 8
  %16 = inttoptr i64 %11 to ptr
  %17 = tail call i64 %16(i64 %13, i64 %7, i64 %15)
  %18 = icmp slt i64 %3, 1
  br i1 %18, label %245, label %19
19:
  %20 = getelementptr i8, ptr %1, i64 48
  %21 = icmp sgt i64 %4, 3
  %22 = and i64 %4, 2
  %23 = icmp eq i64 %22, 0
  %24 = and i64 %4, 1
  %25 = icmp eq i64 %24, 0
  %26 = tail call i64 @llvm.usub.sat.i64(i64 %4, i64 12)
  %27 = icmp sgt i64 %26, 0
  %28 = shl nsw i64 %26, 3
  %29 = sub nsw i64 %4, %26
  %30 = add nsw i64 %29, -4
  %31 = shl i64 %30, 2
  %32 = and i64 %31, -8
  %33 = shl i64 %30, 3
  %34 = inttoptr i64 %9 to ptr
  %35 = inttoptr i64 %7 to ptr
  %36 = add nsw i64 %9, %28
  %37 = add nsw i64 %7, %28
  %38 = inttoptr i64 %36 to ptr
  %39 = add i64 %36, %32
  %40 = inttoptr i64 %39 to ptr
  %41 = add i64 %36, %33
  %42 = inttoptr i64 %41 to ptr
  %43 = inttoptr i64 %37 to ptr
  %44 = add i64 %37, %32
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %37, %33
  %47 = inttoptr i64 %46 to ptr
  br label %246
48:
  br i1 %27, label %49, label %82
49:
  %50 = phi i64 [ %80, %49 ], [ 0, %48 ]
  %51 = phi i64 [ %79, %49 ], [ 0, %48 ]
  %52 = shl nsw i64 %50, 3
  %53 = add nsw i64 %52, %252
  %54 = add nsw i64 %52, %253
  %55 = inttoptr i64 %53 to ptr
  %56 = load <4 x i64>, ptr %55, align 8
  %57 = add i64 %53, 32
  %58 = inttoptr i64 %57 to ptr
  %59 = load <4 x i64>, ptr %58, align 8
  %60 = add i64 %53, 64
  %61 = inttoptr i64 %60 to ptr
  %62 = load <4 x i64>, ptr %61, align 8
  %63 = inttoptr i64 %54 to ptr
  %64 = load <4 x i64>, ptr %63, align 8
  %65 = add i64 %54, 32
  %66 = inttoptr i64 %65 to ptr
  %67 = load <4 x i64>, ptr %66, align 8
  %68 = add i64 %54, 64
  %69 = inttoptr i64 %68 to ptr
  %70 = load <4 x i64>, ptr %69, align 8
  %71 = icmp ne <4 x i64> %56, %64
  %72 = icmp ne <4 x i64> %59, %67
  %73 = or <4 x i1> %71, %72
  %74 = icmp ne <4 x i64> %62, %70
  %75 = or <4 x i1> %73, %74
  %76 = bitcast <4 x i1> %75 to i4
  %77 = icmp ne i4 %76, 0
  %78 = zext i1 %77 to i64
  %79 = or i64 %51, %78
  %80 = add nuw nsw i64 %50, 12
  %81 = icmp slt i64 %80, %26
  br i1 %81, label %49, label %82
82:
  %83 = phi i64 [ 0, %48 ], [ %79, %49 ]
  %84 = add nsw i64 %252, %28
  %85 = add nsw i64 %253, %28
  %86 = inttoptr i64 %84 to ptr
  %87 = load <4 x i64>, ptr %86, align 8
  %88 = add i64 %84, %32
  %89 = inttoptr i64 %88 to ptr
  %90 = load <4 x i64>, ptr %89, align 8
  %91 = add i64 %84, %33
  %92 = inttoptr i64 %91 to ptr
  %93 = load <4 x i64>, ptr %92, align 8
  %94 = inttoptr i64 %85 to ptr
  %95 = load <4 x i64>, ptr %94, align 8
  %96 = add i64 %85, %32
  %97 = inttoptr i64 %96 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  %99 = add i64 %85, %33
  %100 = inttoptr i64 %99 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = icmp ne <4 x i64> %87, %95
  %103 = icmp ne <4 x i64> %90, %98
  %104 = or <4 x i1> %102, %103
  %105 = icmp ne <4 x i64> %93, %101
  %106 = or <4 x i1> %104, %105
  %107 = bitcast <4 x i1> %106 to i4
  %108 = icmp ne i4 %107, 0
  %109 = zext i1 %108 to i64
  %110 = or i64 %83, %109
  br label %254
111:
  br i1 %23, label %120, label %112
112:
  %113 = inttoptr i64 %252 to ptr
  %114 = load <2 x i64>, ptr %113, align 8
  %115 = inttoptr i64 %253 to ptr
  %116 = load <2 x i64>, ptr %115, align 8
  %117 = icmp ne <2 x i64> %114, %116
  %118 = bitcast <2 x i1> %117 to i2
  %119 = zext i2 %118 to i64
  br label %120
120:
  %121 = phi i64 [ 16, %112 ], [ 0, %111 ]
  %122 = phi i64 [ %119, %112 ], [ 0, %111 ]
  br i1 %25, label %254, label %123
123:
  %124 = add i64 %121, %252
  %125 = inttoptr i64 %124 to ptr
  %126 = load i64, ptr %125, align 8
  %127 = add i64 %121, %253
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp ne i64 %126, %129
  %131 = zext i1 %130 to i64
  %132 = or i64 %122, %131
  br label %254
133:
  %134 = load i64, ptr %10, align 8
  %135 = load i64, ptr %14, align 8
  %136 = inttoptr i64 %134 to ptr
  %137 = tail call i64 %136(i64 %252, i64 %9, i64 %135)
  br i1 %21, label %138, label %189
138:
  br i1 %27, label %139, label %172
139:
  %140 = phi i64 [ %170, %139 ], [ 0, %138 ]
  %141 = phi i64 [ %169, %139 ], [ 0, %138 ]
  %142 = shl nsw i64 %140, 3
  %143 = add nsw i64 %142, %9
  %144 = add nsw i64 %142, %7
  %145 = inttoptr i64 %143 to ptr
  %146 = load <4 x i64>, ptr %145, align 8
  %147 = add i64 %143, 32
  %148 = inttoptr i64 %147 to ptr
  %149 = load <4 x i64>, ptr %148, align 8
  %150 = add i64 %143, 64
  %151 = inttoptr i64 %150 to ptr
  %152 = load <4 x i64>, ptr %151, align 8
  %153 = inttoptr i64 %144 to ptr
  %154 = load <4 x i64>, ptr %153, align 8
  %155 = add i64 %144, 32
  %156 = inttoptr i64 %155 to ptr
  %157 = load <4 x i64>, ptr %156, align 8
  %158 = add i64 %144, 64
  %159 = inttoptr i64 %158 to ptr
  %160 = load <4 x i64>, ptr %159, align 8
  %161 = icmp ne <4 x i64> %146, %154
  %162 = icmp ne <4 x i64> %149, %157
  %163 = or <4 x i1> %161, %162
  %164 = icmp ne <4 x i64> %152, %160
  %165 = or <4 x i1> %163, %164
  %166 = bitcast <4 x i1> %165 to i4
  %167 = icmp ne i4 %166, 0
  %168 = zext i1 %167 to i64
  %169 = or i64 %141, %168
  %170 = add nuw nsw i64 %140, 12
  %171 = icmp slt i64 %170, %26
  br i1 %171, label %139, label %172
172:
  %173 = phi i64 [ 0, %138 ], [ %169, %139 ]
  %174 = load <4 x i64>, ptr %38, align 8
  %175 = load <4 x i64>, ptr %40, align 8
  %176 = load <4 x i64>, ptr %42, align 8
  %177 = load <4 x i64>, ptr %43, align 8
  %178 = load <4 x i64>, ptr %45, align 8
  %179 = load <4 x i64>, ptr %47, align 8
  %180 = icmp ne <4 x i64> %174, %177
  %181 = icmp ne <4 x i64> %175, %178
  %182 = or <4 x i1> %180, %181
  %183 = icmp ne <4 x i64> %176, %179
  %184 = or <4 x i1> %182, %183
  %185 = bitcast <4 x i1> %184 to i4
  %186 = icmp ne i4 %185, 0
  %187 = zext i1 %186 to i64
  %188 = or i64 %173, %187
  br label %257
189:
  br i1 %23, label %196, label %190
190:
  %191 = load <2 x i64>, ptr %34, align 8
  %192 = load <2 x i64>, ptr %35, align 8
  %193 = icmp ne <2 x i64> %191, %192
  %194 = bitcast <2 x i1> %193 to i2
  %195 = zext i2 %194 to i64
  br label %196
196:
  %197 = phi i64 [ 16, %190 ], [ 0, %189 ]
  %198 = phi i64 [ %195, %190 ], [ 0, %189 ]
  br i1 %25, label %257, label %199
199:
  %200 = add i64 %197, %9
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = add i64 %197, %7
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  %206 = icmp ne i64 %202, %205
  %207 = zext i1 %206 to i64
  %208 = or i64 %198, %207
  br label %257
209:
  %210 = load i64, ptr %12, align 8
  br label %211
211:
  %212 = phi i64 [ %210, %209 ], [ %9, %257 ]
  br i1 %21, label %213, label %224
213:
  %214 = phi i64 [ %221, %213 ], [ 0, %211 ]
  %215 = shl nsw i64 %214, 3
  %216 = add nsw i64 %215, %212
  %217 = add nsw i64 %215, %252
  %218 = inttoptr i64 %216 to ptr
  %219 = load <4 x i64>, ptr %218, align 8
  %220 = inttoptr i64 %217 to ptr
  store <4 x i64> %219, ptr %220, align 8
  %221 = add nuw nsw i64 %214, 4
  %222 = add nuw nsw i64 %214, 8
  %223 = icmp sgt i64 %222, %4
  br i1 %223, label %224, label %213
224:
  %225 = phi i64 [ 0, %211 ], [ %221, %213 ]
  br i1 %23, label %234, label %226
226:
  %227 = shl nsw i64 %225, 3
  %228 = add nsw i64 %227, %212
  %229 = add nsw i64 %227, %252
  %230 = inttoptr i64 %228 to ptr
  %231 = load <2 x i64>, ptr %230, align 8
  %232 = inttoptr i64 %229 to ptr
  store <2 x i64> %231, ptr %232, align 8
  %233 = add nsw i64 %225, 2
  br label %234
234:
  %235 = phi i64 [ %233, %226 ], [ %225, %224 ]
  br i1 %25, label %243, label %236
236:
  %237 = shl i64 %235, 3
  %238 = add i64 %237, %212
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = add i64 %237, %252
  %242 = inttoptr i64 %241 to ptr
  store i64 %240, ptr %242, align 8
  br label %243
243:
  %244 = icmp eq i64 %248, %3
  br i1 %244, label %245, label %246
245:
  store ptr null, ptr %0, align 8
  ret void
246:
  %247 = phi i64 [ 0, %19 ], [ %248, %243 ]
  %248 = add nuw nsw i64 %247, 1
  %249 = load i64, ptr %20, align 8
  %250 = shl i64 %247, 3
  %251 = mul i64 %250, %249
  %252 = add nsw i64 %251, %2
  %253 = load i64, ptr %12, align 8
  br i1 %21, label %48, label %111
254:
  %255 = phi i64 [ %110, %82 ], [ %132, %123 ], [ %122, %120 ]
  %256 = icmp eq i64 %255, 0
  br i1 %256, label %243, label %133
257:
  %258 = phi i64 [ %188, %172 ], [ %208, %199 ], [ %198, %196 ]
  %259 = icmp eq i64 %258, 0
  br i1 %259, label %209, label %211
}
define i64 @successors(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4) nounwind {
  %6 = alloca ptr, align 8
  %7 = getelementptr i8, ptr %0, i64 64
  %8 = load i64, ptr %7, align 8
  %9 = load i64, ptr %0, align 8
  %10 = shl i64 %4, 3
  %11 = mul i64 %10, %9
  %12 = add nsw i64 %11, %8
  %13 = getelementptr i8, ptr %2, i64 8
  %14 = load i64, ptr %13, align 8
  %15 = icmp sgt i64 %9, 3
  br i1 %15, label %16, label %27
16:
  %17 = phi i64 [ %24, %16 ], [ 0, %5 ]
  %18 = shl nsw i64 %17, 3
  %19 = add nsw i64 %18, %12
  %20 = add nsw i64 %18, %14
  %21 = inttoptr i64 %19 to ptr
  %22 = load <4 x i64>, ptr %21, align 8
  %23 = inttoptr i64 %20 to ptr
  store <4 x i64> %22, ptr %23, align 8
  %24 = add nuw nsw i64 %17, 4
  %25 = add nuw nsw i64 %17, 8
  %26 = icmp sgt i64 %25, %9
  br i1 %26, label %27, label %16
27:
  %28 = phi i64 [ 0, %5 ], [ %24, %16 ]
  %29 = and i64 %9, 2
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %39, label %31
31:
  %32 = shl nsw i64 %28, 3
  %33 = add nsw i64 %32, %12
  %34 = add nsw i64 %32, %14
  %35 = inttoptr i64 %33 to ptr
  %36 = load <2 x i64>, ptr %35, align 8
  %37 = inttoptr i64 %34 to ptr
  store <2 x i64> %36, ptr %37, align 8
  %38 = add nsw i64 %28, 2
  br label %39
39:
  %40 = phi i64 [ %38, %31 ], [ %28, %27 ]
  %41 = and i64 %9, 1
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %52, label %43
43:
  %44 = shl i64 %40, 3
  %45 = add i64 %44, %12
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %44, %14
  %49 = inttoptr i64 %48 to ptr
  store i64 %47, ptr %49, align 8
  br label %52
50:
  %51 = load i64, ptr %0, align 8
  call fastcc void @0(ptr %6, ptr nonnull readonly %2, i64 %58, i64 %67, i64 %51)
  br label %73
52:
  %53 = getelementptr i8, ptr %2, i64 40
  %54 = load i64, ptr %53, align 8
  %55 = add i64 %54, 8
  %56 = inttoptr i64 %55 to ptr
  store i64 0, ptr %56, align 8
  %57 = getelementptr i8, ptr %2, i64 16
  %58 = load i64, ptr %57, align 8
  %59 = getelementptr i8, ptr %2, i64 24
  %60 = load i64, ptr %59, align 8
  %61 = load i64, ptr %2, align 8
  %62 = load i64, ptr %13, align 8
  %63 = getelementptr i8, ptr %2, i64 32
  %64 = load i64, ptr %63, align 8
  %65 = load i64, ptr %53, align 8
  %66 = inttoptr i64 %61 to ptr
  %67 = tail call i64 %66(i64 %62, i64 %58, i64 %60, i64 %64, i64 %65)
  %68 = getelementptr i8, ptr %2, i64 120
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %69, 0
  %71 = icmp sgt i64 %67, %60
  %72 = select i1 %70, i1 true, i1 %71
  br i1 %72, label %73, label %50
73:
  ret i64 %67
}
define i64 @merge(i64 %0, ptr %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr writeonly %7, i64 %8) nounwind {
  %10 = icmp slt i64 %8, 1
  br i1 %10, label %120, label %11
11:
  %12 = shl nsw i64 %3, 3
  %13 = icmp slt i64 %3, 1
  %14 = add nsw i64 %5, -1
  br label %15
15:
  %16 = phi i64 [ %6, %11 ], [ %118, %111 ]
  %17 = phi i64 [ 0, %11 ], [ %18, %111 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = mul nsw i64 %12, %17
  %20 = add nsw i64 %19, %0
  br i1 %13, label %26, label %76
21:
  %22 = and i64 %87, %14
  %23 = freeze i64 %22
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %5, i64 0
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %23, %21 ]
  %28 = phi i64 [ 0, %15 ], [ %25, %21 ]
  %29 = getelementptr i64, ptr %4, i64 %27
  %30 = getelementptr i64, ptr %29, i64 %28
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %57, label %33
33:
  %34 = phi i64 [ %50, %48 ], [ %27, %26 ]
  %35 = icmp slt i64 %34, 0
  %36 = select i1 %35, i64 %5, i64 0
  %37 = getelementptr i64, ptr %4, i64 %34
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, -1
  br i1 %13, label %111, label %41
41:
  %42 = icmp sgt i64 %39, 0
  %43 = select i1 %42, i64 0, i64 %2
  %44 = add i64 %43, %40
  %45 = mul i64 %44, %3
  %46 = getelementptr i64, ptr %1, i64 %45
  br label %89
47:
  br i1 %100, label %111, label %48
48:
  %49 = add nsw i64 %34, 1
  %50 = and i64 %49, %14
  %51 = icmp slt i64 %50, 0
  %52 = select i1 %51, i64 %5, i64 0
  %53 = getelementptr i64, ptr %4, i64 %50
  %54 = getelementptr i64, ptr %53, i64 %52
  %55 = load i64, ptr %54, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %59, label %33
57:
  %58 = icmp eq i64 %16, %2
  br i1 %58, label %111, label %61
59:
  %60 = icmp eq i64 %16, %2
  br i1 %60, label %111, label %62
61:
  br i1 %13, label %69, label %62
62:
  %63 = phi i64 [ %27, %61 ], [ %50, %59 ]
  %64 = icmp slt i64 %16, 0
  %65 = select i1 %64, i64 %2, i64 0
  %66 = add i64 %65, %16
  %67 = mul i64 %66, %3
  %68 = getelementptr i64, ptr %1, i64 %67
  br label %102
69:
  %70 = phi i64 [ %27, %61 ], [ %63, %102 ]
  %71 = add nsw i64 %16, 1
  %72 = icmp slt i64 %70, 0
  %73 = select i1 %72, i64 %5, i64 0
  %74 = getelementptr i64, ptr %4, i64 %70
  %75 = getelementptr i64, ptr %74, i64 %73
  store i64 %71, ptr %75, align 8
  br label %111
76:
  %77 = phi i64 [ %87, %76 ], [ 0, %15 ]
  %78 = phi i64 [ %79, %76 ], [ 0, %15 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %20
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = xor i64 %83, %77
  %85 = mul i64 %84, -7046029254386353131
  %86 = lshr i64 %85, 29
  %87 = xor i64 %86, %85
  %88 = icmp eq i64 %3, %79
  br i1 %88, label %21, label %76
89:
  %90 = phi i1 [ true, %41 ], [ %100, %89 ]
  %91 = phi i64 [ 0, %41 ], [ %92, %89 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = getelementptr i64, ptr %46, i64 %91
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %91, 3
  %96 = add i64 %95, %20
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %94, %98
  %100 = and i1 %90, %99
  %101 = icmp eq i64 %3, %92
  br i1 %101, label %47, label %89
102:
  %103 = phi i64 [ 0, %62 ], [ %104, %102 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = add i64 %105, %20
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = getelementptr i64, ptr %68, i64 %103
  store i64 %108, ptr %109, align 8
  %110 = icmp eq i64 %3, %104
  br i1 %110, label %69, label %102
111:
  %112 = phi i64 [ %16, %69 ], [ -1, %59 ], [ -1, %57 ], [ %40, %33 ], [ %40, %47 ]
  %113 = getelementptr i32, ptr %7, i64 %17
  %114 = trunc i64 %112 to i32
  store i32 %114, ptr %113, align 4
  %115 = shl i64 %112, 32
  %116 = ashr exact i64 %115, 32
  %117 = add nsw i64 %116, 1
  %118 = tail call i64 @llvm.smax.i64(i64 %117, i64 %16)
  %119 = icmp eq i64 %18, %8
  br i1 %119, label %120, label %15
120:
  %121 = phi i64 [ %6, %9 ], [ %118, %111 ]
  ret i64 %121
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @find_edges(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4, ptr %5, i64 %6, ptr %7, i64 %8, ptr %9, i64 %10, ptr readnone %11, i64 %12, i64 %13, ptr writeonly %14, i64 %15, ptr %16, i64 %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = alloca ptr, align 8
  %30 = getelementptr i8, ptr %2, i64 48
  %31 = load i64, ptr %30, align 8
  %32 = shl nsw i64 %31, 3
  %33 = getelementptr i8, ptr %2, i64 112
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  %36 = load i64, ptr %26, align 8
  %37 = icmp slt i64 %36, %15
  br i1 %37, label %38, label %1201
38:
  %39 = load i64, ptr %0, align 8
  %40 = getelementptr i8, ptr %0, i64 392
  %41 = getelementptr i8, ptr %0, i64 64
  %42 = getelementptr i8, ptr %2, i64 8
  %43 = getelementptr i8, ptr %2, i64 40
  %44 = getelementptr i8, ptr %2, i64 16
  %45 = getelementptr i8, ptr %2, i64 24
  %46 = getelementptr i8, ptr %2, i64 32
  %47 = getelementptr i8, ptr %2, i64 120
  %48 = icmp eq i64 %31, 0
  %49 = icmp sgt i64 %31, 0
  %50 = icmp sgt i64 %39, 3
  %51 = and i64 %39, 2
  %52 = icmp eq i64 %51, 0
  %53 = and i64 %39, 1
  %54 = icmp eq i64 %53, 0
  %55 = tail call i64 @llvm.usub.sat.i64(i64 %39, i64 12)
  %56 = icmp sgt i64 %55, 0
  %57 = shl nsw i64 %55, 3
  %58 = sub nsw i64 %39, %55
  %59 = add nsw i64 %58, -4
  %60 = shl i64 %59, 2
  %61 = and i64 %60, -8
  %62 = shl i64 %59, 3
  %63 = getelementptr i8, ptr %2, i64 56
  %64 = getelementptr i8, ptr %2, i64 64
  %65 = getelementptr i8, ptr %26, i64 8
  %66 = icmp slt i64 %18, 1
  %67 = add nsw i64 %20, -1
  %68 = getelementptr i8, ptr %2, i64 96
  %69 = getelementptr i8, ptr %2, i64 104
  %70 = getelementptr i8, ptr %2, i64 80
  %71 = getelementptr i8, ptr %2, i64 88
  %72 = getelementptr i8, ptr %0, i64 32
  %73 = getelementptr i8, ptr %0, i64 40
  %74 = getelementptr i8, ptr %26, i64 16
  %75 = icmp slt i64 %23, 1
  %76 = add nsw i64 %25, -1
  %77 = icmp sgt i64 %39, 4
  %78 = add nsw i64 %39, -1
  %79 = icmp slt i64 %39, 2
  %80 = and i64 %78, -9223372036854775807
  %81 = icmp eq i64 %80, 1
  %82 = icmp ugt i64 %78, 1
  %83 = zext i1 %82 to i64
  %84 = zext i1 %81 to i64
  %85 = add nuw nsw i64 %84, %83
  %86 = shl i64 %78, 3
  %87 = shl i64 %58, 2
  %88 = and i64 %87, -8
  %89 = add i64 %88, -16
  %90 = shl i64 %39, 3
  %91 = add i64 %90, -32
  %92 = getelementptr i8, ptr %2, i64 72
  %93 = getelementptr i8, ptr %0, i64 104
  %94 = getelementptr i8, ptr %0, i64 96
  %95 = icmp eq i64 %85, 0
  %96 = select i1 %79, i1 true, i1 %95
  br label %97
97:
  %98 = phi i64 [ %968, %1199 ], [ %36, %38 ]
  store i64 %98, ptr %26, align 8
  %99 = icmp slt i64 %98, 0
  %100 = select i1 %99, i64 %6, i64 0
  %101 = getelementptr i64, ptr %5, i64 %98
  %102 = getelementptr i64, ptr %101, i64 %100
  %103 = load i64, ptr %102, align 8
  %104 = icmp slt i64 %98, %15
  br i1 %104, label %105, label %967
105:
  %106 = phi i64 [ %959, %952 ], [ %98, %97 ]
  %107 = phi i64 [ %953, %952 ], [ %103, %97 ]
  %108 = phi i64 [ %194, %952 ], [ 0, %97 ]
  %109 = load i64, ptr %40, align 8
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = icmp eq i64 %111, 0
  br i1 %112, label %113, label %1247
113:
  %114 = add nsw i64 %106, %4
  %115 = load i64, ptr %41, align 8
  %116 = load i64, ptr %0, align 8
  %117 = shl i64 %114, 3
  %118 = mul i64 %117, %116
  %119 = add nsw i64 %118, %115
  %120 = load i64, ptr %42, align 8
  %121 = icmp sgt i64 %116, 3
  br i1 %121, label %122, label %133
122:
  %123 = phi i64 [ %130, %122 ], [ 0, %113 ]
  %124 = shl nsw i64 %123, 3
  %125 = add nsw i64 %124, %119
  %126 = add nsw i64 %124, %120
  %127 = inttoptr i64 %125 to ptr
  %128 = load <4 x i64>, ptr %127, align 8
  %129 = inttoptr i64 %126 to ptr
  store <4 x i64> %128, ptr %129, align 8
  %130 = add nuw nsw i64 %123, 4
  %131 = add nuw nsw i64 %123, 8
  %132 = icmp sgt i64 %131, %116
  br i1 %132, label %133, label %122
133:
  %134 = phi i64 [ 0, %113 ], [ %130, %122 ]
  %135 = and i64 %116, 2
  %136 = icmp eq i64 %135, 0
  br i1 %136, label %145, label %137
137:
  %138 = shl nsw i64 %134, 3
  %139 = add nsw i64 %138, %119
  %140 = add nsw i64 %138, %120
  %141 = inttoptr i64 %139 to ptr
  %142 = load <2 x i64>, ptr %141, align 8
  %143 = inttoptr i64 %140 to ptr
  store <2 x i64> %142, ptr %143, align 8
  %144 = add nsw i64 %134, 2
  br label %145
145:
  %146 = phi i64 [ %144, %137 ], [ %134, %133 ]
  %147 = and i64 %116, 1
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %158, label %149
149:
  %150 = shl i64 %146, 3
  %151 = add i64 %150, %119
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = add i64 %150, %120
  %155 = inttoptr i64 %154 to ptr
  store i64 %153, ptr %155, align 8
  br label %158
156:
  %157 = load i64, ptr %0, align 8
  call fastcc void @0(ptr %29, ptr nonnull readonly %2, i64 %166, i64 %174, i64 %157)
  br label %179
158:
  %159 = load i64, ptr %43, align 8
  %160 = add i64 %159, 8
  %161 = inttoptr i64 %160 to ptr
  store i64 0, ptr %161, align 8
  %162 = load i64, ptr %44, align 8
  %163 = load i64, ptr %30, align 8
  %164 = shl i64 %108, 3
  %165 = mul i64 %164, %163
  %166 = add nsw i64 %165, %162
  %167 = load i64, ptr %45, align 8
  %168 = sub nsw i64 %167, %108
  %169 = load i64, ptr %2, align 8
  %170 = load i64, ptr %42, align 8
  %171 = load i64, ptr %46, align 8
  %172 = load i64, ptr %43, align 8
  %173 = inttoptr i64 %169 to ptr
  %174 = tail call i64 %173(i64 %170, i64 %166, i64 %168, i64 %171, i64 %172)
  %175 = load i64, ptr %47, align 8
  %176 = icmp eq i64 %175, 0
  %177 = icmp sgt i64 %174, %168
  %178 = select i1 %176, i1 true, i1 %177
  br i1 %178, label %179, label %156
179:
  %180 = load i64, ptr %45, align 8
  %181 = sub nsw i64 %180, %108
  %182 = icmp sgt i64 %174, %181
  br i1 %182, label %183, label %187
183:
  %184 = icmp eq i64 %108, 0
  br i1 %184, label %185, label %967
185:
  %186 = getelementptr i8, ptr %26, i64 24
  store i64 %174, ptr %186, align 8
  br label %1247
187:
  %188 = add nsw i64 %174, %107
  %189 = icmp sgt i64 %188, %8
  br i1 %189, label %1247, label %190
190:
  %191 = load i64, ptr %44, align 8
  %192 = mul nsw i64 %108, %32
  %193 = add nsw i64 %191, %192
  %194 = add nsw i64 %174, %108
  %195 = mul i64 %174, %32
  %196 = icmp sgt i64 %195, 0
  br i1 %48, label %1247, label %1207
197:
  br i1 %56, label %198, label %231
198:
  %199 = phi i64 [ %228, %198 ], [ 0, %197 ]
  %200 = phi i64 [ %229, %198 ], [ 0, %197 ]
  %201 = shl nsw i64 %200, 3
  %202 = add nsw i64 %201, %1221
  %203 = add nsw i64 %201, %1225
  %204 = inttoptr i64 %202 to ptr
  %205 = load <4 x i64>, ptr %204, align 8
  %206 = add i64 %202, 32
  %207 = inttoptr i64 %206 to ptr
  %208 = load <4 x i64>, ptr %207, align 8
  %209 = add i64 %202, 64
  %210 = inttoptr i64 %209 to ptr
  %211 = load <4 x i64>, ptr %210, align 8
  %212 = inttoptr i64 %203 to ptr
  %213 = load <4 x i64>, ptr %212, align 8
  %214 = add i64 %203, 32
  %215 = inttoptr i64 %214 to ptr
  %216 = load <4 x i64>, ptr %215, align 8
  %217 = add i64 %203, 64
  %218 = inttoptr i64 %217 to ptr
  %219 = load <4 x i64>, ptr %218, align 8
  %220 = icmp ne <4 x i64> %205, %213
  %221 = icmp ne <4 x i64> %208, %216
  %222 = or <4 x i1> %220, %221
  %223 = icmp ne <4 x i64> %211, %219
  %224 = or <4 x i1> %222, %223
  %225 = bitcast <4 x i1> %224 to i4
  %226 = icmp ne i4 %225, 0
  %227 = zext i1 %226 to i64
  %228 = or i64 %199, %227
  %229 = add nuw nsw i64 %200, 12
  %230 = icmp slt i64 %229, %55
  br i1 %230, label %198, label %231
231:
  %232 = phi i64 [ 0, %197 ], [ %228, %198 ]
  %233 = add nsw i64 %1221, %57
  %234 = add nsw i64 %1225, %57
  %235 = inttoptr i64 %233 to ptr
  %236 = load <4 x i64>, ptr %235, align 8
  %237 = add i64 %233, %61
  %238 = inttoptr i64 %237 to ptr
  %239 = load <4 x i64>, ptr %238, align 8
  %240 = add i64 %233, %62
  %241 = inttoptr i64 %240 to ptr
  %242 = load <4 x i64>, ptr %241, align 8
  %243 = inttoptr i64 %234 to ptr
  %244 = load <4 x i64>, ptr %243, align 8
  %245 = add i64 %234, %61
  %246 = inttoptr i64 %245 to ptr
  %247 = load <4 x i64>, ptr %246, align 8
  %248 = add i64 %234, %62
  %249 = inttoptr i64 %248 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = icmp ne <4 x i64> %236, %244
  %252 = icmp ne <4 x i64> %239, %247
  %253 = or <4 x i1> %251, %252
  %254 = icmp ne <4 x i64> %242, %250
  %255 = or <4 x i1> %253, %254
  %256 = bitcast <4 x i1> %255 to i4
  %257 = icmp ne i4 %256, 0
  %258 = zext i1 %257 to i64
  %259 = or i64 %232, %258
  br label %1226
260:
  br i1 %52, label %269, label %261
261:
  %262 = inttoptr i64 %1221 to ptr
  %263 = load <2 x i64>, ptr %262, align 8
  %264 = inttoptr i64 %1225 to ptr
  %265 = load <2 x i64>, ptr %264, align 8
  %266 = icmp ne <2 x i64> %263, %265
  %267 = bitcast <2 x i1> %266 to i2
  %268 = zext i2 %267 to i64
  br label %269
269:
  %270 = phi i64 [ %268, %261 ], [ 0, %260 ]
  %271 = phi i64 [ 16, %261 ], [ 0, %260 ]
  br i1 %54, label %1226, label %272
272:
  %273 = add i64 %271, %1221
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = add i64 %271, %1225
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp ne i64 %275, %278
  %280 = zext i1 %279 to i64
  %281 = or i64 %270, %280
  br label %1226
282:
  %283 = load i64, ptr %63, align 8
  %284 = shl i64 %283, 3
  %285 = add i64 %284, %1221
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %392, label %289
289:
  %290 = load i64, ptr %64, align 8
  %291 = load i64, ptr %65, align 8
  br i1 %66, label %297, label %347
292:
  %293 = and i64 %359, %67
  %294 = freeze i64 %293
  %295 = icmp slt i64 %294, 0
  %296 = select i1 %295, i64 %20, i64 0
  br label %297
297:
  %298 = phi i64 [ 0, %289 ], [ %294, %292 ]
  %299 = phi i64 [ 0, %289 ], [ %296, %292 ]
  %300 = getelementptr i64, ptr %19, i64 %298
  %301 = getelementptr i64, ptr %300, i64 %299
  %302 = load i64, ptr %301, align 8
  %303 = icmp eq i64 %302, 0
  br i1 %303, label %328, label %304
304:
  %305 = phi i64 [ %321, %319 ], [ %298, %297 ]
  %306 = icmp slt i64 %305, 0
  %307 = select i1 %306, i64 %20, i64 0
  %308 = getelementptr i64, ptr %19, i64 %305
  %309 = getelementptr i64, ptr %308, i64 %307
  %310 = load i64, ptr %309, align 8
  %311 = add nsw i64 %310, -1
  br i1 %66, label %385, label %312
312:
  %313 = icmp sgt i64 %310, 0
  %314 = select i1 %313, i64 0, i64 %17
  %315 = add i64 %314, %311
  %316 = mul i64 %315, %18
  %317 = getelementptr i64, ptr %16, i64 %316
  br label %361
318:
  br i1 %373, label %385, label %319
319:
  %320 = add nsw i64 %305, 1
  %321 = and i64 %320, %67
  %322 = icmp slt i64 %321, 0
  %323 = select i1 %322, i64 %20, i64 0
  %324 = getelementptr i64, ptr %19, i64 %321
  %325 = getelementptr i64, ptr %324, i64 %323
  %326 = load i64, ptr %325, align 8
  %327 = icmp eq i64 %326, 0
  br i1 %327, label %330, label %304
328:
  %329 = icmp eq i64 %291, %17
  br i1 %329, label %1247, label %332
330:
  %331 = icmp eq i64 %291, %17
  br i1 %331, label %1247, label %333
332:
  br i1 %66, label %340, label %333
333:
  %334 = phi i64 [ %298, %332 ], [ %321, %330 ]
  %335 = icmp slt i64 %291, 0
  %336 = select i1 %335, i64 %17, i64 0
  %337 = add i64 %336, %291
  %338 = mul i64 %337, %18
  %339 = getelementptr i64, ptr %16, i64 %338
  br label %375
340:
  %341 = phi i64 [ %298, %332 ], [ %334, %375 ]
  %342 = add nsw i64 %291, 1
  %343 = icmp slt i64 %341, 0
  %344 = select i1 %343, i64 %20, i64 0
  %345 = getelementptr i64, ptr %19, i64 %341
  %346 = getelementptr i64, ptr %345, i64 %344
  store i64 %342, ptr %346, align 8
  br label %385
347:
  %348 = phi i64 [ %359, %347 ], [ 0, %289 ]
  %349 = phi i64 [ %350, %347 ], [ 0, %289 ]
  %350 = add nuw nsw i64 %349, 1
  %351 = add i64 %349, %290
  %352 = shl i64 %351, 3
  %353 = add i64 %352, %1221
  %354 = inttoptr i64 %353 to ptr
  %355 = load i64, ptr %354, align 8
  %356 = xor i64 %355, %348
  %357 = mul i64 %356, -7046029254386353131
  %358 = lshr i64 %357, 29
  %359 = xor i64 %358, %357
  %360 = icmp eq i64 %18, %350
  br i1 %360, label %292, label %347
361:
  %362 = phi i1 [ true, %312 ], [ %373, %361 ]
  %363 = phi i64 [ 0, %312 ], [ %364, %361 ]
  %364 = add nuw nsw i64 %363, 1
  %365 = getelementptr i64, ptr %317, i64 %363
  %366 = load i64, ptr %365, align 8
  %367 = add i64 %363, %290
  %368 = shl i64 %367, 3
  %369 = add i64 %368, %1221
  %370 = inttoptr i64 %369 to ptr
  %371 = load i64, ptr %370, align 8
  %372 = icmp eq i64 %366, %371
  %373 = and i1 %362, %372
  %374 = icmp eq i64 %18, %364
  br i1 %374, label %318, label %361
375:
  %376 = phi i64 [ 0, %333 ], [ %377, %375 ]
  %377 = add nuw nsw i64 %376, 1
  %378 = add i64 %376, %290
  %379 = shl i64 %378, 3
  %380 = add i64 %379, %1221
  %381 = inttoptr i64 %380 to ptr
  %382 = load i64, ptr %381, align 8
  %383 = getelementptr i64, ptr %339, i64 %376
  store i64 %382, ptr %383, align 8
  %384 = icmp eq i64 %18, %377
  br i1 %384, label %340, label %375
385:
  %386 = phi i64 [ %291, %340 ], [ %311, %304 ], [ %311, %318 ]
  %387 = icmp slt i64 %386, 0
  br i1 %387, label %1247, label %388
388:
  %389 = load i64, ptr %65, align 8
  %390 = add nuw nsw i64 %386, 1
  %391 = tail call i64 @llvm.smax.i64(i64 %390, i64 %389)
  store i64 %391, ptr %65, align 8
  br label %392
392:
  %393 = phi i1 [ false, %388 ], [ %1219, %282 ]
  br i1 %35, label %821, label %394
394:
  %395 = sub nsw i64 %1220, %103
  %396 = load i64, ptr %0, align 8
  %397 = load i64, ptr %68, align 8
  %398 = icmp sgt i64 %396, 4
  br i1 %398, label %399, label %489
399:
  %400 = tail call i64 @llvm.usub.sat.i64(i64 %396, i64 12)
  %401 = icmp samesign ult i64 %396, 13
  br i1 %401, label %444, label %402
402:
  %403 = phi i64 [ %441, %402 ], [ -7046029254386353131, %399 ]
  %404 = phi i64 [ %442, %402 ], [ 0, %399 ]
  %405 = shl nsw i64 %404, 3
  %406 = add nsw i64 %405, %1221
  %407 = inttoptr i64 %406 to ptr
  %408 = load <8 x i32>, ptr %407, align 8
  %409 = add i64 %406, 32
  %410 = inttoptr i64 %409 to ptr
  %411 = load <8 x i32>, ptr %410, align 8
  %412 = add i64 %406, 64
  %413 = inttoptr i64 %412 to ptr
  %414 = load <8 x i32>, ptr %413, align 8
  %415 = add <8 x i32> %408, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %416 = bitcast <8 x i32> %415 to <4 x i64>
  %417 = bitcast <8 x i32> %415 to <4 x i64>
  %418 = and <4 x i64> %417, splat (i64 4294967295)
  %419 = lshr <4 x i64> %416, splat (i64 32)
  %420 = mul nuw <4 x i64> %418, %419
  %421 = add <8 x i32> %411, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %422 = bitcast <8 x i32> %421 to <4 x i64>
  %423 = bitcast <8 x i32> %421 to <4 x i64>
  %424 = and <4 x i64> %423, splat (i64 4294967295)
  %425 = lshr <4 x i64> %422, splat (i64 32)
  %426 = mul nuw <4 x i64> %424, %425
  %427 = add <8 x i32> %414, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %428 = bitcast <8 x i32> %427 to <4 x i64>
  %429 = bitcast <8 x i32> %427 to <4 x i64>
  %430 = and <4 x i64> %429, splat (i64 4294967295)
  %431 = lshr <4 x i64> %428, splat (i64 32)
  %432 = mul nuw <4 x i64> %430, %431
  %433 = add <4 x i64> %426, %420
  %434 = add <4 x i64> %433, %432
  %435 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %434)
  %436 = xor i64 %435, %403
  %437 = zext i64 %436 to i128
  %438 = mul nuw i128 %437, 15485907386658061715
  %439 = lshr i128 %438, 64
  %440 = xor i128 %439, %438
  %441 = trunc i128 %440 to i64
  %442 = add nuw nsw i64 %404, 12
  %443 = icmp slt i64 %442, %400
  br i1 %443, label %402, label %444
444:
  %445 = phi i64 [ -7046029254386353131, %399 ], [ %441, %402 ]
  %446 = shl nsw i64 %400, 3
  %447 = add nsw i64 %446, %1221
  %448 = sub nsw i64 %396, %400
  %449 = inttoptr i64 %447 to ptr
  %450 = load <8 x i32>, ptr %449, align 8
  %451 = shl i64 %448, 2
  %452 = and i64 %451, -8
  %453 = add i64 %447, -16
  %454 = add i64 %453, %452
  %455 = inttoptr i64 %454 to ptr
  %456 = load <8 x i32>, ptr %455, align 8
  %457 = shl i64 %396, 3
  %458 = add i64 %1221, -32
  %459 = add i64 %458, %457
  %460 = inttoptr i64 %459 to ptr
  %461 = load <8 x i32>, ptr %460, align 8
  %462 = add <8 x i32> %450, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %463 = bitcast <8 x i32> %462 to <4 x i64>
  %464 = bitcast <8 x i32> %462 to <4 x i64>
  %465 = and <4 x i64> %464, splat (i64 4294967295)
  %466 = lshr <4 x i64> %463, splat (i64 32)
  %467 = mul nuw <4 x i64> %465, %466
  %468 = add <8 x i32> %456, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %469 = bitcast <8 x i32> %468 to <4 x i64>
  %470 = bitcast <8 x i32> %468 to <4 x i64>
  %471 = and <4 x i64> %470, splat (i64 4294967295)
  %472 = lshr <4 x i64> %469, splat (i64 32)
  %473 = mul nuw <4 x i64> %471, %472
  %474 = add <8 x i32> %461, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %475 = bitcast <8 x i32> %474 to <4 x i64>
  %476 = bitcast <8 x i32> %474 to <4 x i64>
  %477 = and <4 x i64> %476, splat (i64 4294967295)
  %478 = lshr <4 x i64> %475, splat (i64 32)
  %479 = mul nuw <4 x i64> %477, %478
  %480 = add <4 x i64> %473, %467
  %481 = add <4 x i64> %480, %479
  %482 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %481)
  %483 = xor i64 %482, %445
  %484 = zext i64 %483 to i128
  %485 = mul nuw i128 %484, 15485907386658061715
  %486 = lshr i128 %485, 64
  %487 = xor i128 %486, %485
  %488 = trunc i128 %487 to i64
  br label %766
489:
  %490 = add nsw i64 %396, -1
  %491 = icmp slt i64 %396, 2
  br i1 %491, label %492, label %513
492:
  %493 = phi i64 [ -7046029254386353131, %513 ], [ -7046029254386353131, %489 ], [ %543, %523 ]
  %494 = and i64 %396, 1
  %495 = icmp eq i64 %494, 0
  br i1 %495, label %502, label %496
496:
  %497 = shl i64 %490, 3
  %498 = add i64 %497, %1221
  %499 = inttoptr i64 %498 to ptr
  %500 = load i64, ptr %499, align 8
  %501 = xor i64 %500, %493
  br label %502
502:
  %503 = phi i64 [ %501, %496 ], [ %493, %492 ]
  %504 = lshr i64 %503, 32
  %505 = xor i64 %504, %503
  %506 = mul i64 %505, -2960836687051489901
  %507 = lshr i64 %506, 32
  %508 = xor i64 %507, %506
  %509 = mul i64 %508, -2960836687051489901
  %510 = lshr i64 %509, 32
  %511 = xor i64 %510, %509
  %512 = shl i64 %396, 3
  br label %766
513:
  %514 = and i64 %490, -9223372036854775807
  %515 = icmp eq i64 %514, 1
  %516 = icmp ne i64 %396, 2
  %517 = zext i1 %516 to i64
  %518 = zext i1 %515 to i64
  %519 = add nuw nsw i64 %518, %517
  %520 = icmp eq i64 %519, 0
  br i1 %520, label %492, label %521
521:
  %522 = add i64 %1221, 8
  br label %523
523:
  %524 = phi i64 [ -7046029254386353131, %521 ], [ %543, %523 ]
  %525 = phi i64 [ 0, %521 ], [ %528, %523 ]
  %526 = phi i64 [ %519, %521 ], [ %527, %523 ]
  %527 = add nsw i64 %526, -1
  %528 = add nuw nsw i64 %525, 2
  %529 = shl i64 %525, 3
  %530 = add i64 %529, %1221
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = xor i64 %532, -2960836687051489901
  %534 = add i64 %522, %529
  %535 = inttoptr i64 %534 to ptr
  %536 = load i64, ptr %535, align 8
  %537 = xor i64 %536, %524
  %538 = zext i64 %533 to i128
  %539 = zext i64 %537 to i128
  %540 = mul nuw i128 %539, %538
  %541 = lshr i128 %540, 64
  %542 = xor i128 %541, %540
  %543 = trunc i128 %542 to i64
  %544 = icmp samesign ugt i64 %526, 1
  br i1 %544, label %523, label %492
545:
  %546 = icmp sgt i64 %396, 3
  br i1 %546, label %547, label %618
547:
  %548 = tail call i64 @llvm.usub.sat.i64(i64 %396, i64 12)
  %549 = icmp samesign ult i64 %396, 13
  br i1 %549, label %583, label %550
550:
  %551 = phi i64 [ %581, %550 ], [ 0, %547 ]
  %552 = phi i64 [ %580, %550 ], [ 0, %547 ]
  %553 = shl nsw i64 %551, 3
  %554 = add nsw i64 %553, %1221
  %555 = add nsw i64 %553, %774
  %556 = inttoptr i64 %554 to ptr
  %557 = load <4 x i64>, ptr %556, align 8
  %558 = add i64 %554, 32
  %559 = inttoptr i64 %558 to ptr
  %560 = load <4 x i64>, ptr %559, align 8
  %561 = add i64 %554, 64
  %562 = inttoptr i64 %561 to ptr
  %563 = load <4 x i64>, ptr %562, align 8
  %564 = inttoptr i64 %555 to ptr
  %565 = load <4 x i64>, ptr %564, align 8
  %566 = add i64 %555, 32
  %567 = inttoptr i64 %566 to ptr
  %568 = load <4 x i64>, ptr %567, align 8
  %569 = add i64 %555, 64
  %570 = inttoptr i64 %569 to ptr
  %571 = load <4 x i64>, ptr %570, align 8
  %572 = icmp ne <4 x i64> %557, %565
  %573 = icmp ne <4 x i64> %560, %568
  %574 = or <4 x i1> %572, %573
  %575 = icmp ne <4 x i64> %563, %571
  %576 = or <4 x i1> %574, %575
  %577 = bitcast <4 x i1> %576 to i4
  %578 = icmp ne i4 %577, 0
  %579 = zext i1 %578 to i64
  %580 = or i64 %552, %579
  %581 = add nuw nsw i64 %551, 12
  %582 = icmp slt i64 %581, %548
  br i1 %582, label %550, label %583
583:
  %584 = phi i64 [ 0, %547 ], [ %580, %550 ]
  %585 = shl nsw i64 %548, 3
  %586 = add nsw i64 %585, %1221
  %587 = add nsw i64 %774, %585
  %588 = sub nsw i64 %396, %548
  %589 = add nsw i64 %588, -4
  %590 = inttoptr i64 %586 to ptr
  %591 = load <4 x i64>, ptr %590, align 8
  %592 = shl i64 %589, 2
  %593 = and i64 %592, -8
  %594 = add i64 %593, %586
  %595 = inttoptr i64 %594 to ptr
  %596 = load <4 x i64>, ptr %595, align 8
  %597 = shl i64 %589, 3
  %598 = add i64 %597, %586
  %599 = inttoptr i64 %598 to ptr
  %600 = load <4 x i64>, ptr %599, align 8
  %601 = inttoptr i64 %587 to ptr
  %602 = load <4 x i64>, ptr %601, align 8
  %603 = add i64 %587, %593
  %604 = inttoptr i64 %603 to ptr
  %605 = load <4 x i64>, ptr %604, align 8
  %606 = add i64 %587, %597
  %607 = inttoptr i64 %606 to ptr
  %608 = load <4 x i64>, ptr %607, align 8
  %609 = icmp ne <4 x i64> %591, %602
  %610 = icmp ne <4 x i64> %596, %605
  %611 = or <4 x i1> %609, %610
  %612 = icmp ne <4 x i64> %600, %608
  %613 = or <4 x i1> %611, %612
  %614 = bitcast <4 x i1> %613 to i4
  %615 = icmp ne i4 %614, 0
  %616 = zext i1 %615 to i64
  %617 = or i64 %584, %616
  br label %781
618:
  %619 = and i64 %396, 2
  %620 = icmp eq i64 %619, 0
  br i1 %620, label %629, label %621
621:
  %622 = inttoptr i64 %1221 to ptr
  %623 = load <2 x i64>, ptr %622, align 8
  %624 = inttoptr i64 %774 to ptr
  %625 = load <2 x i64>, ptr %624, align 8
  %626 = icmp ne <2 x i64> %623, %625
  %627 = bitcast <2 x i1> %626 to i2
  %628 = zext i2 %627 to i64
  br label %629
629:
  %630 = phi i64 [ 16, %621 ], [ 0, %618 ]
  %631 = phi i64 [ %628, %621 ], [ 0, %618 ]
  %632 = and i64 %396, 1
  %633 = icmp eq i64 %632, 0
  br i1 %633, label %781, label %634
634:
  %635 = add i64 %630, %1221
  %636 = inttoptr i64 %635 to ptr
  %637 = load i64, ptr %636, align 8
  %638 = add i64 %630, %774
  %639 = inttoptr i64 %638 to ptr
  %640 = load i64, ptr %639, align 8
  %641 = icmp ne i64 %637, %640
  %642 = zext i1 %641 to i64
  %643 = or i64 %631, %642
  br label %781
644:
  %645 = load i64, ptr %70, align 8
  %646 = sub nsw i64 0, %777
  %647 = shl i64 %395, 3
  %648 = add i64 %645, %647
  %649 = inttoptr i64 %648 to ptr
  store i64 %646, ptr %649, align 8
  br label %948
650:
  %651 = load i64, ptr %71, align 8
  %652 = mul nsw i64 %767, %395
  %653 = add nsw i64 %651, %652
  %654 = load i64, ptr %72, align 8
  %655 = load i64, ptr %73, align 8
  %656 = inttoptr i64 %654 to ptr
  %657 = tail call i64 %656(i64 %1221, i64 %653, i64 %655)
  %658 = load i64, ptr %73, align 8
  %659 = add i64 %658, 88
  %660 = inttoptr i64 %659 to ptr
  %661 = load i64, ptr %660, align 8
  %662 = load i64, ptr %74, align 8
  br i1 %75, label %668, label %718
663:
  %664 = and i64 %729, %76
  %665 = freeze i64 %664
  %666 = icmp slt i64 %665, 0
  %667 = select i1 %666, i64 %25, i64 0
  br label %668
668:
  %669 = phi i64 [ 0, %650 ], [ %665, %663 ]
  %670 = phi i64 [ 0, %650 ], [ %667, %663 ]
  %671 = getelementptr i64, ptr %24, i64 %669
  %672 = getelementptr i64, ptr %671, i64 %670
  %673 = load i64, ptr %672, align 8
  %674 = icmp eq i64 %673, 0
  br i1 %674, label %699, label %675
675:
  %676 = phi i64 [ %692, %690 ], [ %669, %668 ]
  %677 = icmp slt i64 %676, 0
  %678 = select i1 %677, i64 %25, i64 0
  %679 = getelementptr i64, ptr %24, i64 %676
  %680 = getelementptr i64, ptr %679, i64 %678
  %681 = load i64, ptr %680, align 8
  %682 = add nsw i64 %681, -1
  br i1 %75, label %753, label %683
683:
  %684 = icmp sgt i64 %681, 0
  %685 = select i1 %684, i64 0, i64 %22
  %686 = add i64 %685, %682
  %687 = mul i64 %686, %23
  %688 = getelementptr i64, ptr %21, i64 %687
  br label %731
689:
  br i1 %742, label %753, label %690
690:
  %691 = add nsw i64 %676, 1
  %692 = and i64 %691, %76
  %693 = icmp slt i64 %692, 0
  %694 = select i1 %693, i64 %25, i64 0
  %695 = getelementptr i64, ptr %24, i64 %692
  %696 = getelementptr i64, ptr %695, i64 %694
  %697 = load i64, ptr %696, align 8
  %698 = icmp eq i64 %697, 0
  br i1 %698, label %701, label %675
699:
  %700 = icmp eq i64 %662, %22
  br i1 %700, label %1247, label %703
701:
  %702 = icmp eq i64 %662, %22
  br i1 %702, label %1247, label %704
703:
  br i1 %75, label %711, label %704
704:
  %705 = phi i64 [ %669, %703 ], [ %692, %701 ]
  %706 = icmp slt i64 %662, 0
  %707 = select i1 %706, i64 %22, i64 0
  %708 = add i64 %707, %662
  %709 = mul i64 %708, %23
  %710 = getelementptr i64, ptr %21, i64 %709
  br label %744
711:
  %712 = phi i64 [ %669, %703 ], [ %705, %744 ]
  %713 = add nsw i64 %662, 1
  %714 = icmp slt i64 %712, 0
  %715 = select i1 %714, i64 %25, i64 0
  %716 = getelementptr i64, ptr %24, i64 %712
  %717 = getelementptr i64, ptr %716, i64 %715
  store i64 %713, ptr %717, align 8
  br label %753
718:
  %719 = phi i64 [ %729, %718 ], [ 0, %650 ]
  %720 = phi i64 [ %721, %718 ], [ 0, %650 ]
  %721 = add nuw nsw i64 %720, 1
  %722 = shl i64 %720, 3
  %723 = add i64 %722, %661
  %724 = inttoptr i64 %723 to ptr
  %725 = load i64, ptr %724, align 8
  %726 = xor i64 %725, %719
  %727 = mul i64 %726, -7046029254386353131
  %728 = lshr i64 %727, 29
  %729 = xor i64 %728, %727
  %730 = icmp eq i64 %23, %721
  br i1 %730, label %663, label %718
731:
  %732 = phi i1 [ true, %683 ], [ %742, %731 ]
  %733 = phi i64 [ 0, %683 ], [ %734, %731 ]
  %734 = add nuw nsw i64 %733, 1
  %735 = getelementptr i64, ptr %688, i64 %733
  %736 = load i64, ptr %735, align 8
  %737 = shl i64 %733, 3
  %738 = add i64 %737, %661
  %739 = inttoptr i64 %738 to ptr
  %740 = load i64, ptr %739, align 8
  %741 = icmp eq i64 %736, %740
  %742 = and i1 %732, %741
  %743 = icmp eq i64 %23, %734
  br i1 %743, label %689, label %731
744:
  %745 = phi i64 [ 0, %704 ], [ %746, %744 ]
  %746 = add nuw nsw i64 %745, 1
  %747 = shl i64 %745, 3
  %748 = add i64 %747, %661
  %749 = inttoptr i64 %748 to ptr
  %750 = load i64, ptr %749, align 8
  %751 = getelementptr i64, ptr %710, i64 %745
  store i64 %750, ptr %751, align 8
  %752 = icmp eq i64 %23, %746
  br i1 %752, label %711, label %744
753:
  %754 = phi i64 [ %662, %711 ], [ %682, %675 ], [ %682, %689 ]
  %755 = icmp slt i64 %754, 0
  br i1 %755, label %1247, label %756
756:
  %757 = load i64, ptr %74, align 8
  %758 = add nuw nsw i64 %754, 1
  %759 = tail call i64 @llvm.smax.i64(i64 %758, i64 %757)
  store i64 %759, ptr %74, align 8
  %760 = icmp slt i64 %1220, 0
  %761 = select i1 %760, i64 %10, i64 0
  %762 = getelementptr i32, ptr %9, i64 %1220
  %763 = getelementptr i32, ptr %762, i64 %761
  %764 = trunc i64 %754 to i32
  store i32 %764, ptr %763, align 4
  %765 = icmp sgt i64 %396, 3
  br i1 %765, label %784, label %795
766:
  %767 = phi i64 [ %457, %444 ], [ %512, %502 ]
  %768 = phi i64 [ %488, %444 ], [ %511, %502 ]
  %769 = or i64 %768, 4294967296
  %770 = load i64, ptr %69, align 8
  %771 = and i64 %769, %770
  %772 = add i64 %767, 8
  %773 = mul i64 %771, %772
  %774 = add nsw i64 %773, %397
  %775 = add i64 %774, %767
  %776 = inttoptr i64 %775 to ptr
  %777 = load i64, ptr %776, align 8
  %778 = icmp slt i64 %777, 1
  %779 = icmp sgt i64 %777, %1220
  %780 = select i1 %778, i1 true, i1 %779
  br i1 %780, label %650, label %545
781:
  %782 = phi i64 [ %617, %583 ], [ %643, %634 ], [ %631, %629 ]
  %783 = icmp eq i64 %782, 0
  br i1 %783, label %644, label %650
784:
  %785 = phi i64 [ %792, %784 ], [ 0, %756 ]
  %786 = shl nsw i64 %785, 3
  %787 = add nsw i64 %786, %1221
  %788 = add nsw i64 %786, %774
  %789 = inttoptr i64 %787 to ptr
  %790 = load <4 x i64>, ptr %789, align 8
  %791 = inttoptr i64 %788 to ptr
  store <4 x i64> %790, ptr %791, align 8
  %792 = add nuw nsw i64 %785, 4
  %793 = add nuw nsw i64 %785, 8
  %794 = icmp sgt i64 %793, %396
  br i1 %794, label %795, label %784
795:
  %796 = phi i64 [ 0, %756 ], [ %792, %784 ]
  %797 = and i64 %396, 2
  %798 = icmp eq i64 %797, 0
  br i1 %798, label %807, label %799
799:
  %800 = shl nsw i64 %796, 3
  %801 = add nsw i64 %800, %1221
  %802 = add nsw i64 %800, %774
  %803 = inttoptr i64 %801 to ptr
  %804 = load <2 x i64>, ptr %803, align 8
  %805 = inttoptr i64 %802 to ptr
  store <2 x i64> %804, ptr %805, align 8
  %806 = add nsw i64 %796, 2
  br label %807
807:
  %808 = phi i64 [ %806, %799 ], [ %796, %795 ]
  %809 = and i64 %396, 1
  %810 = icmp eq i64 %809, 0
  br i1 %810, label %818, label %811
811:
  %812 = shl i64 %808, 3
  %813 = add i64 %812, %1221
  %814 = inttoptr i64 %813 to ptr
  %815 = load i64, ptr %814, align 8
  %816 = add i64 %812, %774
  %817 = inttoptr i64 %816 to ptr
  store i64 %815, ptr %817, align 8
  br label %818
818:
  %819 = add nsw i64 %1220, 1
  store i64 %819, ptr %776, align 8
  %820 = icmp slt i64 %653, 0
  br i1 %820, label %1247, label %821
821:
  %822 = phi i64 [ %653, %818 ], [ %1221, %392 ]
  %823 = icmp eq i64 %822, 0
  br i1 %823, label %948, label %824
824:
  br i1 %77, label %825, label %906
825:
  br i1 %56, label %826, label %868
826:
  %827 = phi i64 [ %866, %826 ], [ 0, %825 ]
  %828 = phi i64 [ %865, %826 ], [ -7046029254386353131, %825 ]
  %829 = shl nsw i64 %827, 3
  %830 = add nsw i64 %829, %822
  %831 = inttoptr i64 %830 to ptr
  %832 = load <8 x i32>, ptr %831, align 8
  %833 = add i64 %830, 32
  %834 = inttoptr i64 %833 to ptr
  %835 = load <8 x i32>, ptr %834, align 8
  %836 = add i64 %830, 64
  %837 = inttoptr i64 %836 to ptr
  %838 = load <8 x i32>, ptr %837, align 8
  %839 = add <8 x i32> %832, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %840 = bitcast <8 x i32> %839 to <4 x i64>
  %841 = bitcast <8 x i32> %839 to <4 x i64>
  %842 = and <4 x i64> %841, splat (i64 4294967295)
  %843 = lshr <4 x i64> %840, splat (i64 32)
  %844 = mul nuw <4 x i64> %842, %843
  %845 = add <8 x i32> %835, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %846 = bitcast <8 x i32> %845 to <4 x i64>
  %847 = bitcast <8 x i32> %845 to <4 x i64>
  %848 = and <4 x i64> %847, splat (i64 4294967295)
  %849 = lshr <4 x i64> %846, splat (i64 32)
  %850 = mul nuw <4 x i64> %848, %849
  %851 = add <8 x i32> %838, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %852 = bitcast <8 x i32> %851 to <4 x i64>
  %853 = bitcast <8 x i32> %851 to <4 x i64>
  %854 = and <4 x i64> %853, splat (i64 4294967295)
  %855 = lshr <4 x i64> %852, splat (i64 32)
  %856 = mul nuw <4 x i64> %854, %855
  %857 = add <4 x i64> %850, %844
  %858 = add <4 x i64> %857, %856
  %859 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %858)
  %860 = xor i64 %859, %828
  %861 = zext i64 %860 to i128
  %862 = mul nuw i128 %861, 15485907386658061715
  %863 = lshr i128 %862, 64
  %864 = xor i128 %863, %862
  %865 = trunc i128 %864 to i64
  %866 = add nuw nsw i64 %827, 12
  %867 = icmp slt i64 %866, %55
  br i1 %867, label %826, label %868
868:
  %869 = phi i64 [ -7046029254386353131, %825 ], [ %865, %826 ]
  %870 = add nsw i64 %822, %57
  %871 = inttoptr i64 %870 to ptr
  %872 = load <8 x i32>, ptr %871, align 8
  %873 = add i64 %89, %870
  %874 = inttoptr i64 %873 to ptr
  %875 = load <8 x i32>, ptr %874, align 8
  %876 = add i64 %91, %822
  %877 = inttoptr i64 %876 to ptr
  %878 = load <8 x i32>, ptr %877, align 8
  %879 = add <8 x i32> %872, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %880 = bitcast <8 x i32> %879 to <4 x i64>
  %881 = bitcast <8 x i32> %879 to <4 x i64>
  %882 = and <4 x i64> %881, splat (i64 4294967295)
  %883 = lshr <4 x i64> %880, splat (i64 32)
  %884 = mul nuw <4 x i64> %882, %883
  %885 = add <8 x i32> %875, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %886 = bitcast <8 x i32> %885 to <4 x i64>
  %887 = bitcast <8 x i32> %885 to <4 x i64>
  %888 = and <4 x i64> %887, splat (i64 4294967295)
  %889 = lshr <4 x i64> %886, splat (i64 32)
  %890 = mul nuw <4 x i64> %888, %889
  %891 = add <8 x i32> %878, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %892 = bitcast <8 x i32> %891 to <4 x i64>
  %893 = bitcast <8 x i32> %891 to <4 x i64>
  %894 = and <4 x i64> %893, splat (i64 4294967295)
  %895 = lshr <4 x i64> %892, splat (i64 32)
  %896 = mul nuw <4 x i64> %894, %895
  %897 = add <4 x i64> %890, %884
  %898 = add <4 x i64> %897, %896
  %899 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %898)
  %900 = xor i64 %899, %869
  %901 = zext i64 %900 to i128
  %902 = mul nuw i128 %901, 15485907386658061715
  %903 = lshr i128 %902, 64
  %904 = xor i128 %903, %902
  %905 = trunc i128 %904 to i64
  br label %1229
906:
  br i1 %96, label %907, label %924
907:
  %908 = phi i64 [ -7046029254386353131, %906 ], [ %946, %926 ]
  br i1 %54, label %914, label %909
909:
  %910 = add i64 %822, %86
  %911 = inttoptr i64 %910 to ptr
  %912 = load i64, ptr %911, align 8
  %913 = xor i64 %912, %908
  br label %914
914:
  %915 = phi i64 [ %913, %909 ], [ %908, %907 ]
  %916 = lshr i64 %915, 32
  %917 = xor i64 %916, %915
  %918 = mul i64 %917, -2960836687051489901
  %919 = lshr i64 %918, 32
  %920 = xor i64 %919, %918
  %921 = mul i64 %920, -2960836687051489901
  %922 = lshr i64 %921, 32
  %923 = xor i64 %922, %921
  br label %1229
924:
  %925 = add i64 %822, 8
  br label %926
926:
  %927 = phi i64 [ -7046029254386353131, %924 ], [ %946, %926 ]
  %928 = phi i64 [ 0, %924 ], [ %931, %926 ]
  %929 = phi i64 [ %85, %924 ], [ %930, %926 ]
  %930 = add nsw i64 %929, -1
  %931 = add nuw nsw i64 %928, 2
  %932 = shl i64 %928, 3
  %933 = add i64 %932, %822
  %934 = inttoptr i64 %933 to ptr
  %935 = load i64, ptr %934, align 8
  %936 = xor i64 %935, -2960836687051489901
  %937 = add i64 %925, %932
  %938 = inttoptr i64 %937 to ptr
  %939 = load i64, ptr %938, align 8
  %940 = xor i64 %939, %927
  %941 = zext i64 %936 to i128
  %942 = zext i64 %940 to i128
  %943 = mul nuw i128 %942, %941
  %944 = lshr i128 %943, 64
  %945 = xor i128 %944, %943
  %946 = trunc i128 %945 to i64
  %947 = icmp sgt i64 %929, 1
  br i1 %947, label %926, label %907
948:
  %949 = add nsw i64 %1220, 1
  br label %1203
950:
  %951 = zext i1 %1205 to i8
  br label %952
952:
  %953 = phi i64 [ %107, %1209 ], [ %1204, %950 ], [ %107, %1207 ]
  %954 = phi i8 [ 1, %1209 ], [ %951, %950 ], [ 1, %1207 ]
  %955 = icmp slt i64 %106, 0
  %956 = select i1 %955, i64 %15, i64 0
  %957 = getelementptr i8, ptr %14, i64 %106
  %958 = getelementptr i8, ptr %957, i64 %956
  store i8 %954, ptr %958, align 1
  %959 = add nsw i64 %106, 1
  %960 = icmp slt i64 %106, -1
  %961 = select i1 %960, i64 %6, i64 0
  %962 = getelementptr i64, ptr %5, i64 %959
  %963 = getelementptr i64, ptr %962, i64 %961
  store i64 %953, ptr %963, align 8
  %964 = icmp slt i64 %959, %15
  %965 = icmp slt i64 %194, 512
  %966 = select i1 %964, i1 %965, i1 false
  br i1 %966, label %105, label %967
967:
  %968 = phi i64 [ %98, %97 ], [ %106, %183 ], [ %959, %952 ]
  %969 = phi i64 [ %103, %97 ], [ %107, %183 ], [ %953, %952 ]
  %970 = load i64, ptr %0, align 8
  %971 = sub nsw i64 %969, %103
  %972 = icmp slt i64 %971, 1
  br i1 %972, label %1199, label %973
973:
  %974 = load i64, ptr %92, align 8
  %975 = load i64, ptr %93, align 8
  %976 = sub nsw i64 64, %975
  %977 = load i64, ptr %94, align 8
  %978 = load i64, ptr %41, align 8
  br label %1156
979:
  %980 = shl nsw i64 %970, 3
  %981 = icmp sgt i64 %970, 3
  %982 = and i64 %970, 2
  %983 = icmp eq i64 %982, 0
  %984 = and i64 %970, 1
  %985 = icmp eq i64 %984, 0
  %986 = tail call i64 @llvm.usub.sat.i64(i64 %970, i64 12)
  %987 = icmp sgt i64 %986, 0
  %988 = shl nsw i64 %986, 3
  %989 = sub nsw i64 %970, %986
  %990 = add nsw i64 %989, -4
  %991 = shl i64 %990, 2
  %992 = and i64 %991, -8
  %993 = shl i64 %990, 3
  br label %1189
994:
  %995 = xor i64 %1197, -1
  %996 = getelementptr i32, ptr %7, i64 %995
  %997 = load i32, ptr %996, align 4
  %998 = icmp slt i64 %1192, 0
  %999 = select i1 %998, i64 %8, i64 0
  %1000 = getelementptr i32, ptr %7, i64 %1192
  %1001 = getelementptr i32, ptr %1000, i64 %999
  store i32 %997, ptr %1001, align 4
  %1002 = getelementptr i32, ptr %9, i64 %995
  %1003 = load i32, ptr %1002, align 4
  %1004 = select i1 %998, i64 %10, i64 0
  br label %1149
1005:
  %1006 = load i64, ptr %92, align 8
  %1007 = add i64 %1006, %1194
  %1008 = inttoptr i64 %1007 to ptr
  %1009 = load i64, ptr %1008, align 8
  %1010 = load i64, ptr %94, align 8
  %1011 = load i64, ptr %93, align 8
  %1012 = load i64, ptr %41, align 8
  %1013 = shl i64 64, %1011
  %1014 = add nsw i64 %1013, -1
  %1015 = sub nsw i64 64, %1011
  %1016 = lshr i64 %1009, %1015
  %1017 = shl nsw i64 %1016, 6
  %1018 = lshr i64 %1009, 32
  %1019 = trunc nuw i64 %1018 to i32
  %1020 = insertelement <8 x i32> poison, i32 %1019, i64 0
  %1021 = shufflevector <8 x i32> %1020, <8 x i32> poison, <8 x i32> zeroinitializer
  %1022 = inttoptr i64 %1197 to ptr
  %1023 = add nuw nsw i64 %1197, %988
  %1024 = inttoptr i64 %1023 to ptr
  %1025 = add i64 %1023, %992
  %1026 = inttoptr i64 %1025 to ptr
  %1027 = add i64 %1023, %993
  %1028 = inttoptr i64 %1027 to ptr
  br label %1029
1029:
  %1030 = phi i64 [ %1017, %1005 ], [ %1139, %1137 ]
  %1031 = add nsw i64 %1030, %1010
  %1032 = inttoptr i64 %1031 to ptr
  %1033 = load <16 x i32>, ptr %1032, align 64
  %1034 = shufflevector <16 x i32> %1033, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1035 = icmp eq <8 x i32> %1034, %1021
  %1036 = bitcast <8 x i1> %1035 to i8
  %1037 = icmp eq i8 %1036, 0
  br i1 %1037, label %1133, label %1038
1038:
  %1039 = zext i8 %1036 to i64
  br label %1040
1040:
  %1041 = phi i64 [ %1131, %1129 ], [ %1039, %1038 ]
  %1042 = tail call i64 @llvm.cttz.i64(i64 %1041, i1 false)
  %1043 = shl nuw nsw i64 %1042, 3
  %1044 = add i64 %1043, %1031
  %1045 = inttoptr i64 %1044 to ptr
  %1046 = load i64, ptr %1045, align 8
  %1047 = and i64 %1046, 4294967295
  %1048 = add nsw i64 %1047, -1
  %1049 = mul nsw i64 %980, %1048
  %1050 = add nsw i64 %1049, %1012
  br i1 %981, label %1051, label %1108
1051:
  br i1 %987, label %1052, label %1085
1052:
  %1053 = phi i64 [ %1082, %1052 ], [ 0, %1051 ]
  %1054 = phi i64 [ %1083, %1052 ], [ 0, %1051 ]
  %1055 = shl nsw i64 %1054, 3
  %1056 = add nsw i64 %1055, %1050
  %1057 = add nuw nsw i64 %1055, %1197
  %1058 = inttoptr i64 %1056 to ptr
  %1059 = load <4 x i64>, ptr %1058, align 8
  %1060 = add i64 %1056, 32
  %1061 = inttoptr i64 %1060 to ptr
  %1062 = load <4 x i64>, ptr %1061, align 8
  %1063 = add i64 %1056, 64
  %1064 = inttoptr i64 %1063 to ptr
  %1065 = load <4 x i64>, ptr %1064, align 8
  %1066 = inttoptr i64 %1057 to ptr
  %1067 = load <4 x i64>, ptr %1066, align 8
  %1068 = add nuw i64 %1057, 32
  %1069 = inttoptr i64 %1068 to ptr
  %1070 = load <4 x i64>, ptr %1069, align 8
  %1071 = add nuw i64 %1057, 64
  %1072 = inttoptr i64 %1071 to ptr
  %1073 = load <4 x i64>, ptr %1072, align 8
  %1074 = icmp ne <4 x i64> %1059, %1067
  %1075 = icmp ne <4 x i64> %1062, %1070
  %1076 = or <4 x i1> %1074, %1075
  %1077 = icmp ne <4 x i64> %1065, %1073
  %1078 = or <4 x i1> %1076, %1077
  %1079 = bitcast <4 x i1> %1078 to i4
  %1080 = icmp ne i4 %1079, 0
  %1081 = zext i1 %1080 to i64
  %1082 = or i64 %1053, %1081
  %1083 = add nuw nsw i64 %1054, 12
  %1084 = icmp slt i64 %1083, %986
  br i1 %1084, label %1052, label %1085
1085:
  %1086 = phi i64 [ 0, %1051 ], [ %1082, %1052 ]
  %1087 = add nsw i64 %1050, %988
  %1088 = inttoptr i64 %1087 to ptr
  %1089 = load <4 x i64>, ptr %1088, align 8
  %1090 = add i64 %1087, %992
  %1091 = inttoptr i64 %1090 to ptr
  %1092 = load <4 x i64>, ptr %1091, align 8
  %1093 = add i64 %1087, %993
  %1094 = inttoptr i64 %1093 to ptr
  %1095 = load <4 x i64>, ptr %1094, align 8
  %1096 = load <4 x i64>, ptr %1024, align 8
  %1097 = load <4 x i64>, ptr %1026, align 8
  %1098 = load <4 x i64>, ptr %1028, align 8
  %1099 = icmp ne <4 x i64> %1089, %1096
  %1100 = icmp ne <4 x i64> %1092, %1097
  %1101 = or <4 x i1> %1099, %1100
  %1102 = icmp ne <4 x i64> %1095, %1098
  %1103 = or <4 x i1> %1101, %1102
  %1104 = bitcast <4 x i1> %1103 to i4
  %1105 = icmp ne i4 %1104, 0
  %1106 = zext i1 %1105 to i64
  %1107 = or i64 %1086, %1106
  br label %1140
1108:
  br i1 %983, label %1116, label %1109
1109:
  %1110 = inttoptr i64 %1050 to ptr
  %1111 = load <2 x i64>, ptr %1110, align 8
  %1112 = load <2 x i64>, ptr %1022, align 8
  %1113 = icmp ne <2 x i64> %1111, %1112
  %1114 = bitcast <2 x i1> %1113 to i2
  %1115 = zext i2 %1114 to i64
  br label %1116
1116:
  %1117 = phi i64 [ %1115, %1109 ], [ 0, %1108 ]
  %1118 = phi i64 [ 16, %1109 ], [ 0, %1108 ]
  br i1 %985, label %1140, label %1119
1119:
  %1120 = add i64 %1118, %1050
  %1121 = inttoptr i64 %1120 to ptr
  %1122 = load i64, ptr %1121, align 8
  %1123 = add nuw i64 %1118, %1197
  %1124 = inttoptr i64 %1123 to ptr
  %1125 = load i64, ptr %1124, align 8
  %1126 = icmp ne i64 %1122, %1125
  %1127 = zext i1 %1126 to i64
  %1128 = or i64 %1117, %1127
  br label %1140
1129:
  %1130 = add nsw i64 %1041, -1
  %1131 = and i64 %1130, %1041
  %1132 = icmp eq i64 %1131, 0
  br i1 %1132, label %1133, label %1040
1133:
  %1134 = icmp eq <8 x i32> %1034, zeroinitializer
  %1135 = bitcast <8 x i1> %1134 to i8
  %1136 = icmp eq i8 %1135, 0
  br i1 %1136, label %1137, label %1145
1137:
  %1138 = add nsw i64 %1030, 64
  %1139 = and i64 %1138, %1014
  br label %1029
1140:
  %1141 = phi i64 [ %1107, %1085 ], [ %1128, %1119 ], [ %1117, %1116 ]
  %1142 = icmp eq i64 %1141, 0
  br i1 %1142, label %1143, label %1129
1143:
  %1144 = trunc i64 %1048 to i32
  br label %1145
1145:
  %1146 = phi i32 [ %1144, %1143 ], [ -1, %1133 ]
  %1147 = icmp slt i64 %1192, 0
  %1148 = select i1 %1147, i64 %8, i64 0
  br label %1149
1149:
  %1150 = phi ptr [ %7, %1145 ], [ %9, %994 ]
  %1151 = phi i64 [ %1148, %1145 ], [ %1004, %994 ]
  %1152 = phi i32 [ %1146, %1145 ], [ %1003, %994 ]
  %1153 = getelementptr i32, ptr %1150, i64 %1192
  %1154 = getelementptr i32, ptr %1153, i64 %1151
  store i32 %1152, ptr %1154, align 4
  %1155 = icmp eq i64 %971, %1191
  br i1 %1155, label %1199, label %1189
1156:
  %1157 = phi i64 [ 0, %973 ], [ %1158, %1156 ]
  %1158 = add nuw nsw i64 %1157, 1
  %1159 = shl i64 %1157, 3
  %1160 = add i64 %1159, %974
  %1161 = inttoptr i64 %1160 to ptr
  %1162 = load i64, ptr %1161, align 8
  %1163 = lshr i64 %1162, %976
  %1164 = shl nsw i64 %1163, 6
  %1165 = add nsw i64 %1164, %977
  %1166 = inttoptr i64 %1165 to ptr
  %1167 = load <16 x i32>, ptr %1166, align 64
  %1168 = shufflevector <16 x i32> %1167, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1169 = lshr i64 %1162, 32
  %1170 = trunc nuw i64 %1169 to i32
  %1171 = insertelement <8 x i32> poison, i32 %1170, i64 0
  %1172 = shufflevector <8 x i32> %1171, <8 x i32> poison, <8 x i32> zeroinitializer
  %1173 = icmp eq <8 x i32> %1168, %1172
  %1174 = bitcast <8 x i1> %1173 to i8
  %1175 = zext i8 %1174 to i64
  %1176 = tail call i64 @llvm.cttz.i64(i64 %1175, i1 false)
  %1177 = shl nuw nsw i64 %1176, 3
  %1178 = and i64 %1177, 56
  %1179 = add i64 %1178, %1165
  %1180 = inttoptr i64 %1179 to ptr
  %1181 = load i64, ptr %1180, align 8
  %1182 = shl i64 %1181, 3
  %1183 = and i64 %1182, 34359738360
  %1184 = add nsw i64 %1183, -8
  %1185 = mul nsw i64 %1184, %970
  %1186 = add nsw i64 %1185, %978
  %1187 = inttoptr i64 %1186 to ptr
  tail call void @llvm.prefetch.p0(ptr %1187, i32 0, i32 3, i32 1)
  %1188 = icmp eq i64 %971, %1158
  br i1 %1188, label %979, label %1156
1189:
  %1190 = phi i64 [ 0, %979 ], [ %1191, %1149 ]
  %1191 = add nuw nsw i64 %1190, 1
  %1192 = add nsw i64 %1190, %103
  %1193 = load i64, ptr %70, align 8
  %1194 = shl i64 %1190, 3
  %1195 = add i64 %1193, %1194
  %1196 = inttoptr i64 %1195 to ptr
  %1197 = load i64, ptr %1196, align 8
  %1198 = icmp slt i64 %1197, 0
  br i1 %1198, label %994, label %1005
1199:
  %1200 = icmp slt i64 %968, %15
  br i1 %1200, label %97, label %1201
1201:
  %1202 = phi i64 [ %36, %28 ], [ %968, %1199 ]
  store i64 %1202, ptr %26, align 8
  br label %1247
1203:
  %1204 = phi i64 [ %949, %948 ], [ %1220, %1226 ]
  %1205 = phi i1 [ %393, %948 ], [ %1219, %1226 ]
  %1206 = icmp sgt i64 %1222, 1
  br i1 %1206, label %1218, label %950
1207:
  %1208 = xor i1 %49, %196
  br i1 %1208, label %952, label %1209
1209:
  %1210 = srem i64 %195, %32
  %1211 = sub nsw i64 0, %1210
  %1212 = select i1 %196, i64 %1210, i64 %1211
  %1213 = icmp sgt i64 %1212, 0
  %1214 = sdiv i64 %195, %32
  %1215 = zext i1 %1213 to i64
  %1216 = add i64 %1214, %1215
  %1217 = icmp sgt i64 %1216, 0
  br i1 %1217, label %1218, label %952
1218:
  %1219 = phi i1 [ %1205, %1203 ], [ true, %1209 ]
  %1220 = phi i64 [ %1204, %1203 ], [ %107, %1209 ]
  %1221 = phi i64 [ %1224, %1203 ], [ %193, %1209 ]
  %1222 = phi i64 [ %1223, %1203 ], [ %1216, %1209 ]
  %1223 = add nsw i64 %1222, -1
  %1224 = add i64 %1221, %32
  %1225 = load i64, ptr %42, align 8
  br i1 %50, label %197, label %260
1226:
  %1227 = phi i64 [ %259, %231 ], [ %281, %272 ], [ %270, %269 ]
  %1228 = icmp eq i64 %1227, 0
  br i1 %1228, label %1203, label %282
1229:
  %1230 = phi i64 [ %905, %868 ], [ %923, %914 ]
  %1231 = or i64 %1230, 4294967296
  %1232 = load i64, ptr %92, align 8
  %1233 = sub nsw i64 %1220, %103
  %1234 = shl i64 %1233, 3
  %1235 = add i64 %1232, %1234
  %1236 = inttoptr i64 %1235 to ptr
  store i64 %1231, ptr %1236, align 8
  %1237 = load i64, ptr %70, align 8
  %1238 = add i64 %1237, %1234
  %1239 = inttoptr i64 %1238 to ptr
  store i64 %822, ptr %1239, align 8
  %1240 = load i64, ptr %93, align 8
  %1241 = sub nsw i64 64, %1240
  %1242 = lshr i64 %1231, %1241
  %1243 = shl nsw i64 %1242, 6
  %1244 = load i64, ptr %94, align 8
  %1245 = add nsw i64 %1243, %1244
  %1246 = inttoptr i64 %1245 to ptr
  tail call void @llvm.prefetch.p0(ptr %1246, i32 0, i32 3, i32 1)
  br label %948
1247:
  %1248 = phi i64 [ -3, %385 ], [ 0, %1201 ], [ -2, %185 ], [ -4, %818 ], [ -4, %699 ], [ -4, %701 ], [ -4, %753 ], [ -3, %330 ], [ -3, %328 ], [ -1, %105 ], [ -5, %187 ], [ undef, %190 ]
  ret i64 %1248
}
define i64 @mark_reaching(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11) nounwind {
  %13 = icmp slt i64 %5, 0
  %14 = select i1 %13, i64 %1, i64 0
  %15 = getelementptr i64, ptr %0, i64 %5
  %16 = getelementptr i64, ptr %15, i64 %14
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %27, label %91
19:
  %20 = zext nneg i32 %95 to i64
  %21 = getelementptr i64, ptr %6, i64 %20
  %22 = getelementptr i8, ptr %21, i64 8
  %23 = load i64, ptr %22, align 8
  %24 = add nsw i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %25
25:
  %26 = icmp eq i64 %17, %93
  br i1 %26, label %27, label %91
27:
  %28 = tail call i64 @llvm.smax.i64(i64 %5, i64 0)
  %29 = icmp slt i64 %5, 1
  br i1 %29, label %46, label %30
30:
  %31 = load i64, ptr %6, align 8
  br label %97
32:
  %33 = icmp sgt i64 %107, 1
  br i1 %33, label %106, label %136
34:
  %35 = zext nneg i32 %134 to i64
  %36 = getelementptr i64, ptr %6, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %37, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %37
  %41 = getelementptr i32, ptr %40, i64 %39
  store i32 %124, ptr %41, align 4
  %42 = load i64, ptr %36, align 8
  %43 = add nsw i64 %42, 1
  store i64 %43, ptr %36, align 8
  br label %44
44:
  %45 = icmp samesign ugt i64 %126, 1
  br i1 %45, label %125, label %32
46:
  store i64 0, ptr %6, align 8
  br label %170
47:
  store i64 0, ptr %6, align 8
  br label %143
48:
  %49 = or i8 %148, 16
  store i8 %49, ptr %147, align 1
  %50 = icmp slt i64 %144, 0
  %51 = select i1 %50, i64 %11, i64 0
  %52 = getelementptr i32, ptr %10, i64 %144
  %53 = getelementptr i32, ptr %52, i64 %51
  %54 = trunc i64 %145 to i32
  store i32 %54, ptr %53, align 4
  %55 = add nsw i64 %144, 1
  br label %56
56:
  %57 = phi i64 [ %55, %48 ], [ %144, %143 ]
  %58 = icmp eq i64 %5, %146
  br i1 %58, label %59, label %143
59:
  %60 = icmp sgt i64 %57, 0
  br i1 %60, label %61, label %170
61:
  %62 = phi i64 [ %66, %88 ], [ 0, %59 ]
  %63 = phi i64 [ %89, %88 ], [ %57, %59 ]
  %64 = getelementptr i32, ptr %10, i64 %62
  %65 = load i32, ptr %64, align 4
  %66 = add nuw nsw i64 %62, 1
  %67 = sext i32 %65 to i64
  %68 = icmp slt i32 %65, 0
  %69 = select i1 %68, i64 %7, i64 0
  %70 = getelementptr i64, ptr %6, i64 %69
  %71 = getelementptr i64, ptr %70, i64 %67
  %72 = load i64, ptr %71, align 8
  %73 = icmp slt i32 %65, -1
  %74 = select i1 %73, i64 %7, i64 0
  %75 = getelementptr i64, ptr %6, i64 %67
  %76 = getelementptr i8, ptr %75, i64 8
  %77 = getelementptr i64, ptr %76, i64 %74
  %78 = load i64, ptr %77, align 8
  %79 = sub i64 %78, %72
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %88, label %151
81:
  %82 = or disjoint i8 %167, 16
  store i8 %82, ptr %166, align 1
  %83 = getelementptr i32, ptr %10, i64 %152
  store i32 %161, ptr %83, align 4
  %84 = add nuw nsw i64 %152, 1
  br label %85
85:
  %86 = phi i64 [ %152, %151 ], [ %84, %81 ]
  %87 = icmp samesign ugt i64 %153, 1
  br i1 %87, label %151, label %88
88:
  %89 = phi i64 [ %63, %61 ], [ %86, %85 ]
  %90 = icmp slt i64 %66, %89
  br i1 %90, label %61, label %170
91:
  %92 = phi i64 [ %93, %25 ], [ 0, %12 ]
  %93 = add nuw nsw i64 %92, 1
  %94 = getelementptr i32, ptr %2, i64 %92
  %95 = load i32, ptr %94, align 4
  %96 = icmp sgt i32 %95, -1
  br i1 %96, label %19, label %25
97:
  %98 = phi i64 [ %31, %30 ], [ %104, %97 ]
  %99 = phi i64 [ 0, %30 ], [ %100, %97 ]
  %100 = add nuw nsw i64 %99, 1
  %101 = getelementptr i64, ptr %6, i64 %99
  %102 = getelementptr i8, ptr %101, i64 8
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %98, %103
  store i64 %104, ptr %102, align 8
  %105 = icmp eq i64 %5, %100
  br i1 %105, label %106, label %97
106:
  %107 = phi i64 [ %110, %32 ], [ %28, %97 ]
  %108 = phi i64 [ %109, %32 ], [ %5, %97 ]
  %109 = add i64 %108, -1
  %110 = add nsw i64 %107, -1
  %111 = icmp slt i64 %109, 0
  %112 = select i1 %111, i64 %1, i64 0
  %113 = getelementptr i64, ptr %0, i64 %109
  %114 = getelementptr i64, ptr %113, i64 %112
  %115 = load i64, ptr %114, align 8
  %116 = icmp ugt i64 %108, -9223372036854775808
  %117 = select i1 %116, i64 %1, i64 0
  %118 = getelementptr i8, ptr %113, i64 8
  %119 = getelementptr i64, ptr %118, i64 %117
  %120 = load i64, ptr %119, align 8
  %121 = sub i64 %120, %115
  %122 = icmp slt i64 %121, 1
  br i1 %122, label %32, label %123
123:
  %124 = trunc i64 %109 to i32
  br label %125
125:
  %126 = phi i64 [ %121, %123 ], [ %128, %44 ]
  %127 = phi i64 [ %115, %123 ], [ %129, %44 ]
  %128 = add nsw i64 %126, -1
  %129 = add i64 %127, 1
  %130 = icmp slt i64 %127, 0
  %131 = select i1 %130, i64 %3, i64 0
  %132 = getelementptr i32, ptr %2, i64 %127
  %133 = getelementptr i32, ptr %132, i64 %131
  %134 = load i32, ptr %133, align 4
  %135 = icmp sgt i32 %134, -1
  br i1 %135, label %34, label %44
136:
  %137 = phi i64 [ %138, %136 ], [ %5, %32 ]
  %138 = add i64 %137, -1
  %139 = getelementptr i64, ptr %6, i64 %137
  %140 = getelementptr i8, ptr %139, i64 -8
  %141 = load i64, ptr %140, align 8
  store i64 %141, ptr %139, align 8
  %142 = icmp samesign ugt i64 %137, 1
  br i1 %142, label %136, label %47
143:
  %144 = phi i64 [ %57, %56 ], [ 0, %47 ]
  %145 = phi i64 [ %146, %56 ], [ 0, %47 ]
  %146 = add nuw nsw i64 %145, 1
  %147 = getelementptr i8, ptr %4, i64 %145
  %148 = load i8, ptr %147, align 1
  %149 = and i8 %148, 4
  %150 = icmp eq i8 %149, 0
  br i1 %150, label %56, label %48
151:
  %152 = phi i64 [ %86, %85 ], [ %63, %61 ]
  %153 = phi i64 [ %155, %85 ], [ %79, %61 ]
  %154 = phi i64 [ %156, %85 ], [ %72, %61 ]
  %155 = add nsw i64 %153, -1
  %156 = add i64 %154, 1
  %157 = icmp slt i64 %154, 0
  %158 = select i1 %157, i64 %9, i64 0
  %159 = getelementptr i32, ptr %8, i64 %154
  %160 = getelementptr i32, ptr %159, i64 %158
  %161 = load i32, ptr %160, align 4
  %162 = sext i32 %161 to i64
  %163 = icmp slt i32 %161, 0
  %164 = select i1 %163, i64 %5, i64 0
  %165 = getelementptr i8, ptr %4, i64 %164
  %166 = getelementptr i8, ptr %165, i64 %162
  %167 = load i8, ptr %166, align 1
  %168 = and i8 %167, 16
  %169 = icmp eq i8 %168, 0
  br i1 %169, label %81, label %85
170:
  %171 = phi i64 [ %57, %59 ], [ 0, %46 ], [ %89, %88 ]
  ret i64 %171
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
