; made from e85a1357714b2049464381e3880606d9f6e7f9f3452f0d0e138230912573abc6
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @images(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, i64 %6) nounwind {
  %8 = getelementptr i8, ptr %2, i64 72
  %9 = load i64, ptr %8, align 8
  %10 = load i64, ptr %0, align 8
  %11 = sub nsw i64 %9, %10
  %12 = icmp slt i64 %5, 1
  br i1 %12, label %123, label %13
13:
  %14 = getelementptr i8, ptr %0, i64 360
  %15 = getelementptr i8, ptr %0, i64 80
  %16 = getelementptr i8, ptr %2, i64 64
  %17 = getelementptr i8, ptr %2, i64 56
  %18 = getelementptr i8, ptr %2, i64 48
  %19 = getelementptr i8, ptr %2, i64 96
  %20 = getelementptr i8, ptr %2, i64 104
  %21 = shl nsw i64 %11, 3
  %22 = icmp sgt i64 %11, 3
  %23 = and i64 %11, 2
  %24 = icmp eq i64 %23, 0
  %25 = and i64 %11, 1
  %26 = icmp eq i64 %25, 0
  br label %27
27:
  %28 = phi i64 [ 0, %13 ], [ %29, %121 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = load i64, ptr %14, align 8
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %123
34:
  %35 = load i64, ptr %15, align 8
  %36 = load i64, ptr %0, align 8
  %37 = shl nsw i64 %36, 3
  %38 = getelementptr i64, ptr %4, i64 %28
  %39 = load i64, ptr %38, align 8
  %40 = mul nsw i64 %37, %39
  %41 = add nsw i64 %40, %35
  %42 = load i64, ptr %16, align 8
  %43 = load i64, ptr %17, align 8
  %44 = icmp sgt i64 %36, 3
  br i1 %44, label %45, label %56
45:
  %46 = phi i64 [ %53, %45 ], [ 0, %34 ]
  %47 = shl nsw i64 %46, 3
  %48 = add nsw i64 %47, %41
  %49 = add nsw i64 %47, %43
  %50 = inttoptr i64 %49 to ptr
  %51 = inttoptr i64 %48 to ptr
  %52 = load <4 x i64>, ptr %51, align 8
  store <4 x i64> %52, ptr %50, align 8
  %53 = add nuw nsw i64 %46, 4
  %54 = add nuw nsw i64 %46, 8
  %55 = icmp sgt i64 %54, %36
  br i1 %55, label %56, label %45
56:
  %57 = phi i64 [ 0, %34 ], [ %53, %45 ]
  %58 = and i64 %36, 2
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %68, label %60
60:
  %61 = shl nsw i64 %57, 3
  %62 = add nsw i64 %61, %41
  %63 = add nsw i64 %61, %43
  %64 = inttoptr i64 %63 to ptr
  %65 = inttoptr i64 %62 to ptr
  %66 = load <2 x i64>, ptr %65, align 8
  store <2 x i64> %66, ptr %64, align 8
  %67 = add nsw i64 %57, 2
  br label %68
68:
  %69 = phi i64 [ %67, %60 ], [ %57, %56 ]
  %70 = and i64 %36, 1
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %79, label %72
72:
  %73 = shl i64 %69, 3
  %74 = add i64 %73, %41
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %73, %43
  %78 = inttoptr i64 %77 to ptr
  store i64 %76, ptr %78, align 8
  br label %79
79:
  %80 = load i64, ptr %18, align 8
  %81 = load i64, ptr %17, align 8
  %82 = load i64, ptr %19, align 8
  %83 = load i64, ptr %20, align 8
  %84 = inttoptr i64 %80 to ptr
  %85 = tail call i64 %84(i64 %81, i64 %42, i64 1, i64 %82, i64 %83)
  %86 = load i64, ptr %0, align 8
  %87 = shl nsw i64 %86, 3
  %88 = add nsw i64 %87, %42
  %89 = mul nsw i64 %21, %28
  %90 = add nsw i64 %89, %6
  br i1 %22, label %91, label %102
91:
  %92 = phi i64 [ %99, %91 ], [ 0, %79 ]
  %93 = shl nsw i64 %92, 3
  %94 = add nsw i64 %93, %88
  %95 = add nsw i64 %93, %90
  %96 = inttoptr i64 %95 to ptr
  %97 = inttoptr i64 %94 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  store <4 x i64> %98, ptr %96, align 8
  %99 = add nuw nsw i64 %92, 4
  %100 = add nuw nsw i64 %92, 8
  %101 = icmp sgt i64 %100, %11
  br i1 %101, label %102, label %91
102:
  %103 = phi i64 [ 0, %79 ], [ %99, %91 ]
  br i1 %24, label %112, label %104
104:
  %105 = shl nsw i64 %103, 3
  %106 = add nsw i64 %105, %88
  %107 = add nsw i64 %105, %90
  %108 = inttoptr i64 %107 to ptr
  %109 = inttoptr i64 %106 to ptr
  %110 = load <2 x i64>, ptr %109, align 8
  store <2 x i64> %110, ptr %108, align 8
  %111 = add nsw i64 %103, 2
  br label %112
112:
  %113 = phi i64 [ %111, %104 ], [ %103, %102 ]
  br i1 %26, label %121, label %114
114:
  %115 = shl i64 %113, 3
  %116 = add i64 %115, %88
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add i64 %115, %90
  %120 = inttoptr i64 %119 to ptr
  store i64 %118, ptr %120, align 8
  br label %121
121:
  %122 = icmp eq i64 %29, %5
  br i1 %122, label %123, label %27
123:
  %124 = phi i64 [ %5, %7 ], [ %28, %27 ], [ %5, %121 ]
  ret i64 %124
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %6, -1
  %9 = icmp slt i64 %6, 2
  br i1 %9, label %10, label %32
10:
  %11 = phi i64 [ -7046029254386353131, %32 ], [ -7046029254386353131, %7 ], [ %61, %41 ]
  %12 = and i64 %6, 1
  %13 = icmp eq i64 %12, 0
  br i1 %13, label %20, label %14
14:
  %15 = shl i64 %8, 3
  %16 = add i64 %15, %4
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = xor i64 %18, %11
  br label %20
20:
  %21 = phi i64 [ %19, %14 ], [ %11, %10 ]
  %22 = lshr i64 %21, 32
  %23 = xor i64 %22, %21
  %24 = mul i64 %23, -2960836687051489901
  %25 = lshr i64 %24, 32
  %26 = xor i64 %25, %24
  %27 = mul i64 %26, -2960836687051489901
  %28 = lshr i64 %27, 32
  %29 = xor i64 %28, %27
  %30 = or i64 %29, 4294967296
  %31 = mul i64 %30, -2960836687051489901
  br i1 %9, label %179, label %223
32:
  %33 = and i64 %8, -9223372036854775807
  %34 = icmp eq i64 %33, 1
  %35 = lshr i64 %8, 1
  %36 = zext i1 %34 to i64
  %37 = add nuw nsw i64 %35, %36
  %38 = icmp eq i64 %37, 0
  br i1 %38, label %10, label %39
39:
  %40 = add i64 %4, 8
  br label %41
41:
  %42 = phi i64 [ -7046029254386353131, %39 ], [ %61, %41 ]
  %43 = phi i64 [ %37, %39 ], [ %45, %41 ]
  %44 = phi i64 [ 0, %39 ], [ %46, %41 ]
  %45 = add nsw i64 %43, -1
  %46 = add nuw i64 %44, 2
  %47 = shl i64 %44, 3
  %48 = add i64 %47, %4
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = xor i64 %50, -2960836687051489901
  %52 = add i64 %40, %47
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = xor i64 %54, %42
  %56 = zext i64 %51 to i128
  %57 = zext i64 %55 to i128
  %58 = mul nuw i128 %57, %56
  %59 = lshr i128 %58, 64
  %60 = xor i128 %59, %58
  %61 = trunc i128 %60 to i64
  %62 = icmp samesign ugt i64 %43, 1
  br i1 %62, label %41, label %10
63:
  %64 = phi i64 [ %170, %168 ], [ %201, %205 ]
  %65 = icmp slt i64 %64, 0
  %66 = select i1 %65, i64 %3, i64 0
  %67 = getelementptr i32, ptr %2, i64 %64
  %68 = getelementptr i32, ptr %67, i64 %66
  %69 = load i32, ptr %68, align 4
  %70 = sext i32 %69 to i64
  %71 = add nsw i64 %70, -1
  %72 = mul nsw i64 %208, %71
  %73 = add nsw i64 %72, %207
  br i1 %209, label %74, label %99
74:
  %75 = add i64 %214, %73
  %76 = inttoptr i64 %75 to ptr
  %77 = load <4 x i64>, ptr %76, align 8
  %78 = load <4 x i64>, ptr %217, align 8
  %79 = icmp ne <4 x i64> %77, %78
  %80 = bitcast <4 x i1> %79 to i4
  %81 = zext i4 %80 to i64
  br i1 %218, label %254, label %82
82:
  %83 = phi i64 [ %95, %82 ], [ %81, %74 ]
  %84 = phi i64 [ %96, %82 ], [ 0, %74 ]
  %85 = shl nsw i64 %84, 3
  %86 = add nsw i64 %85, %73
  %87 = add nsw i64 %85, %4
  %88 = inttoptr i64 %86 to ptr
  %89 = load <4 x i64>, ptr %88, align 8
  %90 = inttoptr i64 %87 to ptr
  %91 = load <4 x i64>, ptr %90, align 8
  %92 = icmp ne <4 x i64> %89, %91
  %93 = bitcast <4 x i1> %92 to i4
  %94 = zext i4 %93 to i64
  %95 = or i64 %83, %94
  %96 = add nuw nsw i64 %84, 4
  %97 = add nuw nsw i64 %84, 8
  %98 = icmp slt i64 %97, %6
  br i1 %98, label %82, label %254
99:
  br i1 %211, label %107, label %100
100:
  %101 = inttoptr i64 %73 to ptr
  %102 = load <2 x i64>, ptr %101, align 8
  %103 = load <2 x i64>, ptr %212, align 8
  %104 = icmp ne <2 x i64> %102, %103
  %105 = bitcast <2 x i1> %104 to i2
  %106 = zext i2 %105 to i64
  br label %107
107:
  %108 = phi i64 [ 16, %100 ], [ 0, %99 ]
  %109 = phi i64 [ %106, %100 ], [ 0, %99 ]
  br i1 %13, label %254, label %110
110:
  %111 = add i64 %108, %73
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = add i64 %108, %4
  %115 = inttoptr i64 %114 to ptr
  %116 = load i64, ptr %115, align 8
  %117 = icmp ne i64 %113, %116
  %118 = zext i1 %117 to i64
  %119 = or i64 %109, %118
  br label %254
120:
  %121 = add nsw i64 %73, %213
  br i1 %209, label %122, label %147
122:
  %123 = add i64 %214, %121
  %124 = inttoptr i64 %123 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = load <4 x i64>, ptr %222, align 8
  %127 = icmp ne <4 x i64> %125, %126
  %128 = bitcast <4 x i1> %127 to i4
  %129 = zext i4 %128 to i64
  br i1 %218, label %257, label %130
130:
  %131 = phi i64 [ %143, %130 ], [ %129, %122 ]
  %132 = phi i64 [ %144, %130 ], [ 0, %122 ]
  %133 = shl nsw i64 %132, 3
  %134 = add nsw i64 %133, %121
  %135 = add nsw i64 %133, %5
  %136 = inttoptr i64 %134 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = inttoptr i64 %135 to ptr
  %139 = load <4 x i64>, ptr %138, align 8
  %140 = icmp ne <4 x i64> %137, %139
  %141 = bitcast <4 x i1> %140 to i4
  %142 = zext i4 %141 to i64
  %143 = or i64 %131, %142
  %144 = add nuw nsw i64 %132, 4
  %145 = add nuw nsw i64 %132, 8
  %146 = icmp slt i64 %145, %6
  br i1 %146, label %130, label %257
147:
  br i1 %211, label %155, label %148
148:
  %149 = inttoptr i64 %121 to ptr
  %150 = load <2 x i64>, ptr %149, align 8
  %151 = load <2 x i64>, ptr %219, align 8
  %152 = icmp ne <2 x i64> %150, %151
  %153 = bitcast <2 x i1> %152 to i2
  %154 = zext i2 %153 to i64
  br label %155
155:
  %156 = phi i64 [ %154, %148 ], [ 0, %147 ]
  %157 = phi i64 [ 16, %148 ], [ 0, %147 ]
  br i1 %13, label %257, label %158
158:
  %159 = add i64 %157, %121
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %157, %5
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = icmp ne i64 %161, %164
  %166 = zext i1 %165 to i64
  %167 = or i64 %156, %166
  br label %257
168:
  %169 = add nsw i64 %64, 1
  %170 = and i64 %169, %200
  %171 = icmp slt i64 %170, 0
  %172 = select i1 %171, i64 %3, i64 0
  %173 = getelementptr i32, ptr %2, i64 %170
  %174 = getelementptr i32, ptr %173, i64 %172
  %175 = load i32, ptr %174, align 4
  %176 = icmp eq i32 %175, 0
  br i1 %176, label %177, label %63
177:
  %178 = phi i64 [ %201, %187 ], [ %64, %257 ], [ %170, %168 ]
  store i64 %178, ptr %0, align 8
  ret void
179:
  %180 = phi i64 [ -7046029254386353131, %223 ], [ -7046029254386353131, %20 ], [ %252, %232 ]
  br i1 %13, label %187, label %181
181:
  %182 = shl i64 %8, 3
  %183 = add i64 %182, %5
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = xor i64 %185, %180
  br label %187
187:
  %188 = phi i64 [ %186, %181 ], [ %180, %179 ]
  %189 = lshr i64 %188, 32
  %190 = xor i64 %189, %188
  %191 = mul i64 %190, -2960836687051489901
  %192 = lshr i64 %191, 32
  %193 = xor i64 %192, %191
  %194 = mul i64 %193, -2960836687051489901
  %195 = lshr i64 %194, 32
  %196 = xor i64 %195, %194
  %197 = or i64 %196, 4294967296
  %198 = xor i64 %197, %31
  %199 = lshr i64 %198, 20
  %200 = add nsw i64 %3, -1
  %201 = and i64 %199, %200
  %202 = getelementptr i32, ptr %2, i64 %201
  %203 = load i32, ptr %202, align 4
  %204 = icmp eq i32 %203, 0
  br i1 %204, label %177, label %205
205:
  %206 = getelementptr i8, ptr %1, i64 88
  %207 = load i64, ptr %206, align 8
  %208 = shl nsw i64 %6, 4
  %209 = icmp sgt i64 %6, 3
  %210 = and i64 %6, 2
  %211 = icmp eq i64 %210, 0
  %212 = inttoptr i64 %4 to ptr
  %213 = shl nsw i64 %6, 3
  %214 = add i64 %213, -32
  %215 = add i64 %4, -32
  %216 = add i64 %215, %213
  %217 = inttoptr i64 %216 to ptr
  %218 = icmp eq i64 %6, 4
  %219 = inttoptr i64 %5 to ptr
  %220 = add i64 %5, -32
  %221 = add i64 %220, %213
  %222 = inttoptr i64 %221 to ptr
  br label %63
223:
  %224 = and i64 %8, -9223372036854775807
  %225 = icmp eq i64 %224, 1
  %226 = lshr i64 %8, 1
  %227 = zext i1 %225 to i64
  %228 = add nuw nsw i64 %226, %227
  %229 = icmp eq i64 %228, 0
  br i1 %229, label %179, label %230
230:
  %231 = add i64 %5, 8
  br label %232
232:
  %233 = phi i64 [ -7046029254386353131, %230 ], [ %252, %232 ]
  %234 = phi i64 [ %228, %230 ], [ %236, %232 ]
  %235 = phi i64 [ 0, %230 ], [ %237, %232 ]
  %236 = add nsw i64 %234, -1
  %237 = add nuw i64 %235, 2
  %238 = shl i64 %235, 3
  %239 = add i64 %238, %5
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = xor i64 %241, -2960836687051489901
  %243 = add i64 %231, %238
  %244 = inttoptr i64 %243 to ptr
  %245 = load i64, ptr %244, align 8
  %246 = xor i64 %245, %233
  %247 = zext i64 %242 to i128
  %248 = zext i64 %246 to i128
  %249 = mul nuw i128 %248, %247
  %250 = lshr i128 %249, 64
  %251 = xor i128 %250, %249
  %252 = trunc i128 %251 to i64
  %253 = icmp samesign ugt i64 %234, 1
  br i1 %253, label %232, label %179
254:
  %255 = phi i64 [ %81, %74 ], [ %109, %107 ], [ %119, %110 ], [ %95, %82 ]
  %256 = icmp eq i64 %255, 0
  br i1 %256, label %120, label %168
257:
  %258 = phi i64 [ %129, %122 ], [ %156, %155 ], [ %167, %158 ], [ %143, %130 ]
  %259 = icmp eq i64 %258, 0
  br i1 %259, label %177, label %168
}
define i64 @enter(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr readonly %6, i64 %7) nounwind {
  %9 = alloca i64, align 8
  %10 = getelementptr i8, ptr %2, i64 72
  %11 = load i64, ptr %10, align 8
  %12 = load i64, ptr %0, align 8
  %13 = sub nsw i64 %11, %12
  %14 = getelementptr i8, ptr %6, i64 8
  %15 = load i64, ptr %14, align 8
  %16 = icmp slt i64 %15, 1
  br i1 %16, label %38, label %17
17:
  %18 = getelementptr i8, ptr %2, i64 88
  %19 = shl nsw i64 %13, 4
  %20 = shl nsw i64 %13, 3
  br label %23
21:
  %22 = load i64, ptr %14, align 8
  br label %38
23:
  %24 = phi i64 [ 0, %17 ], [ %25, %23 ]
  %25 = add nuw nsw i64 %24, 1
  %26 = load i64, ptr %18, align 8
  %27 = mul nsw i64 %19, %24
  %28 = add nsw i64 %26, %27
  %29 = add nsw i64 %28, %20
  store i64 0, ptr %9, align 8
  call fastcc void @0(ptr %9, ptr nonnull readonly %2, ptr %4, i64 %5, i64 %28, i64 %29, i64 %13)
  %30 = load i64, ptr %9, align 8
  %31 = icmp slt i64 %30, 0
  %32 = select i1 %31, i64 %5, i64 0
  %33 = getelementptr i32, ptr %4, i64 %30
  %34 = getelementptr i32, ptr %33, i64 %32
  %35 = trunc i64 %24 to i32
  %36 = add i32 %35, 1
  store i32 %36, ptr %34, align 4
  %37 = icmp eq i64 %25, %15
  br i1 %37, label %21, label %23
38:
  %39 = phi i64 [ %22, %21 ], [ %15, %8 ]
  ret i64 %39
}
define i64 @follow(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = alloca i64, align 8
  %10 = load i64, ptr %0, align 8
  %11 = getelementptr i8, ptr %2, i64 72
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %10
  %14 = load i64, ptr %6, align 8
  %15 = getelementptr i8, ptr %6, i64 24
  %16 = load i64, ptr %15, align 8
  %17 = sub i64 %16, %14
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %422, label %19
19:
  %20 = getelementptr i8, ptr %0, i64 360
  %21 = getelementptr i8, ptr %0, i64 80
  %22 = shl nsw i64 %10, 3
  %23 = getelementptr i8, ptr %2, i64 8
  %24 = getelementptr i8, ptr %2, i64 16
  %25 = getelementptr i8, ptr %2, i64 96
  %26 = getelementptr i8, ptr %2, i64 104
  %27 = icmp slt i64 %10, 1
  %28 = getelementptr i8, ptr %2, i64 80
  %29 = getelementptr i8, ptr %2, i64 64
  %30 = getelementptr i8, ptr %2, i64 56
  %31 = getelementptr i8, ptr %2, i64 48
  %32 = icmp sgt i64 %13, 3
  %33 = and i64 %13, 2
  %34 = icmp eq i64 %33, 0
  %35 = and i64 %13, 1
  %36 = icmp eq i64 %35, 0
  %37 = shl nsw i64 %13, 3
  %38 = add i64 %37, -32
  %39 = icmp eq i64 %13, 4
  %40 = getelementptr i8, ptr %6, i64 8
  %41 = getelementptr i8, ptr %2, i64 24
  %42 = getelementptr i8, ptr %2, i64 32
  %43 = getelementptr i8, ptr %2, i64 40
  %44 = getelementptr i8, ptr %2, i64 88
  %45 = shl nsw i64 %13, 4
  br label %287
46:
  %47 = icmp sgt i64 %289, 1
  br i1 %47, label %287, label %422
48:
  %49 = phi i64 [ %192, %185 ], [ %62, %52 ]
  %50 = phi i64 [ 3, %185 ], [ 2, %52 ]
  %51 = getelementptr i8, ptr %6, i64 16
  store i64 %49, ptr %51, align 8
  br label %422
52:
  %53 = load i64, ptr %21, align 8
  %54 = mul nsw i64 %288, %22
  %55 = add nsw i64 %53, %54
  %56 = load i64, ptr %2, align 8
  %57 = load i64, ptr %23, align 8
  %58 = load i64, ptr %24, align 8
  %59 = load i64, ptr %25, align 8
  %60 = load i64, ptr %26, align 8
  %61 = inttoptr i64 %56 to ptr
  %62 = tail call i64 %61(i64 %55, i64 %57, i64 %58, i64 %59, i64 %60)
  %63 = load i64, ptr %24, align 8
  %64 = icmp sgt i64 %62, %63
  br i1 %64, label %48, label %65
65:
  %66 = icmp slt i64 %62, 1
  br i1 %66, label %46, label %296
67:
  %68 = icmp eq i64 %321, 0
  br i1 %68, label %284, label %69
69:
  %70 = icmp eq i64 %297, 0
  %71 = load i64, ptr %0, align 8
  br i1 %70, label %72, label %120
72:
  %73 = load i64, ptr %29, align 8
  %74 = load i64, ptr %30, align 8
  %75 = icmp sgt i64 %71, 3
  br i1 %75, label %76, label %87
76:
  %77 = phi i64 [ %84, %76 ], [ 0, %72 ]
  %78 = shl nsw i64 %77, 3
  %79 = add nsw i64 %78, %55
  %80 = add nsw i64 %78, %74
  %81 = inttoptr i64 %80 to ptr
  %82 = inttoptr i64 %79 to ptr
  %83 = load <4 x i64>, ptr %82, align 8
  store <4 x i64> %83, ptr %81, align 8
  %84 = add nuw nsw i64 %77, 4
  %85 = add nuw nsw i64 %77, 8
  %86 = icmp sgt i64 %85, %71
  br i1 %86, label %87, label %76
87:
  %88 = phi i64 [ 0, %72 ], [ %84, %76 ]
  %89 = and i64 %71, 2
  %90 = icmp eq i64 %89, 0
  br i1 %90, label %99, label %91
91:
  %92 = shl nsw i64 %88, 3
  %93 = add nsw i64 %92, %55
  %94 = add nsw i64 %92, %74
  %95 = inttoptr i64 %94 to ptr
  %96 = inttoptr i64 %93 to ptr
  %97 = load <2 x i64>, ptr %96, align 8
  store <2 x i64> %97, ptr %95, align 8
  %98 = add nsw i64 %88, 2
  br label %99
99:
  %100 = phi i64 [ %98, %91 ], [ %88, %87 ]
  %101 = and i64 %71, 1
  %102 = icmp eq i64 %101, 0
  br i1 %102, label %110, label %103
103:
  %104 = shl i64 %100, 3
  %105 = add i64 %104, %55
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = add i64 %104, %74
  %109 = inttoptr i64 %108 to ptr
  store i64 %107, ptr %109, align 8
  br label %110
110:
  %111 = load i64, ptr %31, align 8
  %112 = load i64, ptr %30, align 8
  %113 = load i64, ptr %25, align 8
  %114 = load i64, ptr %26, align 8
  %115 = inttoptr i64 %111 to ptr
  %116 = tail call i64 %115(i64 %112, i64 %73, i64 1, i64 %113, i64 %114)
  %117 = load i64, ptr %0, align 8
  %118 = shl nsw i64 %117, 3
  %119 = add nsw i64 %118, %73
  br label %120
120:
  %121 = phi i64 [ %117, %110 ], [ %71, %69 ]
  %122 = phi i64 [ %119, %110 ], [ %297, %69 ]
  %123 = load i64, ptr %29, align 8
  %124 = load i64, ptr %11, align 8
  %125 = load i64, ptr %30, align 8
  %126 = icmp sgt i64 %121, 3
  br i1 %126, label %127, label %138
127:
  %128 = phi i64 [ %135, %127 ], [ 0, %120 ]
  %129 = shl nsw i64 %128, 3
  %130 = add nsw i64 %129, %302
  %131 = add nsw i64 %129, %125
  %132 = inttoptr i64 %131 to ptr
  %133 = inttoptr i64 %130 to ptr
  %134 = load <4 x i64>, ptr %133, align 8
  store <4 x i64> %134, ptr %132, align 8
  %135 = add nuw nsw i64 %128, 4
  %136 = add nuw nsw i64 %128, 8
  %137 = icmp sgt i64 %136, %121
  br i1 %137, label %138, label %127
138:
  %139 = phi i64 [ 0, %120 ], [ %135, %127 ]
  %140 = and i64 %121, 2
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %150, label %142
142:
  %143 = shl nsw i64 %139, 3
  %144 = add nsw i64 %143, %302
  %145 = add nsw i64 %143, %125
  %146 = inttoptr i64 %145 to ptr
  %147 = inttoptr i64 %144 to ptr
  %148 = load <2 x i64>, ptr %147, align 8
  store <2 x i64> %148, ptr %146, align 8
  %149 = add nsw i64 %139, 2
  br label %150
150:
  %151 = phi i64 [ %149, %142 ], [ %139, %138 ]
  %152 = and i64 %121, 1
  %153 = icmp eq i64 %152, 0
  br i1 %153, label %161, label %154
154:
  %155 = shl i64 %151, 3
  %156 = add i64 %155, %302
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = add i64 %155, %125
  %160 = inttoptr i64 %159 to ptr
  store i64 %158, ptr %160, align 8
  br label %161
161:
  %162 = shl nsw i64 %124, 4
  %163 = add nsw i64 %162, %123
  %164 = load i64, ptr %31, align 8
  %165 = load i64, ptr %30, align 8
  %166 = load i64, ptr %25, align 8
  %167 = load i64, ptr %26, align 8
  %168 = inttoptr i64 %164 to ptr
  %169 = tail call i64 %168(i64 %165, i64 %163, i64 1, i64 %166, i64 %167)
  %170 = load i64, ptr %0, align 8
  %171 = shl nsw i64 %170, 3
  %172 = add nsw i64 %171, %163
  br i1 %32, label %323, label %350
173:
  store i64 0, ptr %9, align 8
  call fastcc void @0(ptr %9, ptr nonnull readonly %2, ptr %4, i64 %5, i64 %122, i64 %172, i64 %13)
  %174 = load i64, ptr %9, align 8
  %175 = icmp slt i64 %174, 0
  %176 = select i1 %175, i64 %5, i64 0
  %177 = getelementptr i32, ptr %4, i64 %174
  %178 = getelementptr i32, ptr %177, i64 %176
  %179 = load i32, ptr %178, align 4
  %180 = icmp eq i32 %179, 0
  br i1 %180, label %181, label %284
181:
  %182 = load i64, ptr %40, align 8
  %183 = shl nsw i64 %182, 1
  %184 = icmp slt i64 %183, %5
  br i1 %184, label %185, label %422
185:
  %186 = load i64, ptr %41, align 8
  %187 = load i64, ptr %42, align 8
  %188 = load i64, ptr %43, align 8
  %189 = load i64, ptr %25, align 8
  %190 = load i64, ptr %26, align 8
  %191 = inttoptr i64 %186 to ptr
  %192 = tail call i64 %191(i64 %122, i64 %187, i64 %188, i64 %189, i64 %190)
  %193 = load i64, ptr %43, align 8
  %194 = icmp sgt i64 %192, %193
  br i1 %194, label %48, label %195
195:
  %196 = icmp slt i64 %192, 1
  br i1 %196, label %422, label %197
197:
  %198 = load i64, ptr %42, align 8
  %199 = inttoptr i64 %172 to ptr
  %200 = add i64 %172, %38
  %201 = inttoptr i64 %200 to ptr
  br label %375
202:
  %203 = add i64 %380, %38
  %204 = inttoptr i64 %203 to ptr
  %205 = load <4 x i64>, ptr %204, align 8
  %206 = load <4 x i64>, ptr %201, align 8
  %207 = icmp ne <4 x i64> %205, %206
  %208 = bitcast <4 x i1> %207 to i4
  %209 = zext i4 %208 to i64
  br i1 %39, label %381, label %210
210:
  %211 = phi i64 [ %223, %210 ], [ %209, %202 ]
  %212 = phi i64 [ %224, %210 ], [ 0, %202 ]
  %213 = shl nsw i64 %212, 3
  %214 = add nsw i64 %213, %380
  %215 = add nsw i64 %213, %172
  %216 = inttoptr i64 %214 to ptr
  %217 = load <4 x i64>, ptr %216, align 8
  %218 = inttoptr i64 %215 to ptr
  %219 = load <4 x i64>, ptr %218, align 8
  %220 = icmp ne <4 x i64> %217, %219
  %221 = bitcast <4 x i1> %220 to i4
  %222 = zext i4 %221 to i64
  %223 = or i64 %211, %222
  %224 = add nuw nsw i64 %212, 4
  %225 = add nuw nsw i64 %212, 8
  %226 = icmp slt i64 %225, %13
  br i1 %226, label %210, label %381
227:
  br i1 %34, label %235, label %228
228:
  %229 = inttoptr i64 %380 to ptr
  %230 = load <2 x i64>, ptr %229, align 8
  %231 = load <2 x i64>, ptr %199, align 8
  %232 = icmp ne <2 x i64> %230, %231
  %233 = bitcast <2 x i1> %232 to i2
  %234 = zext i2 %233 to i64
  br label %235
235:
  %236 = phi i64 [ %234, %228 ], [ 0, %227 ]
  %237 = phi i64 [ 16, %228 ], [ 0, %227 ]
  br i1 %36, label %381, label %238
238:
  %239 = add i64 %237, %380
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = add i64 %237, %172
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = icmp ne i64 %241, %244
  %246 = zext i1 %245 to i64
  %247 = or i64 %236, %246
  br label %381
248:
  br i1 %384, label %249, label %422
249:
  %250 = load i64, ptr %44, align 8
  %251 = load i64, ptr %40, align 8
  %252 = mul nsw i64 %45, %251
  %253 = add nsw i64 %252, %250
  br i1 %32, label %254, label %265
254:
  %255 = phi i64 [ %262, %254 ], [ 0, %249 ]
  %256 = shl nsw i64 %255, 3
  %257 = add nsw i64 %256, %122
  %258 = add nsw i64 %256, %253
  %259 = inttoptr i64 %258 to ptr
  %260 = inttoptr i64 %257 to ptr
  %261 = load <4 x i64>, ptr %260, align 8
  store <4 x i64> %261, ptr %259, align 8
  %262 = add nuw nsw i64 %255, 4
  %263 = add nuw nsw i64 %255, 8
  %264 = icmp sgt i64 %263, %13
  br i1 %264, label %265, label %254
265:
  %266 = phi i64 [ 0, %249 ], [ %262, %254 ]
  br i1 %34, label %275, label %267
267:
  %268 = shl nsw i64 %266, 3
  %269 = add nsw i64 %268, %122
  %270 = add nsw i64 %268, %253
  %271 = inttoptr i64 %270 to ptr
  %272 = inttoptr i64 %269 to ptr
  %273 = load <2 x i64>, ptr %272, align 8
  store <2 x i64> %273, ptr %271, align 8
  %274 = add nsw i64 %266, 2
  br label %275
275:
  %276 = phi i64 [ %274, %267 ], [ %266, %265 ]
  br i1 %36, label %386, label %277
277:
  %278 = shl i64 %276, 3
  %279 = add i64 %278, %122
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = add i64 %278, %253
  %283 = inttoptr i64 %282 to ptr
  store i64 %281, ptr %283, align 8
  br label %386
284:
  %285 = phi i64 [ %297, %67 ], [ %122, %372 ], [ %122, %418 ], [ %122, %173 ], [ %297, %296 ]
  %286 = icmp eq i64 %62, %299
  br i1 %286, label %46, label %296
287:
  %288 = phi i64 [ %14, %19 ], [ %291, %46 ]
  %289 = phi i64 [ %17, %19 ], [ %290, %46 ]
  %290 = add nsw i64 %289, -1
  %291 = add i64 %288, 1
  store i64 %288, ptr %6, align 8
  %292 = load i64, ptr %20, align 8
  %293 = inttoptr i64 %292 to ptr
  %294 = load i64, ptr %293, align 8
  %295 = icmp eq i64 %294, 0
  br i1 %295, label %52, label %422
296:
  %297 = phi i64 [ %285, %284 ], [ 0, %65 ]
  %298 = phi i64 [ %299, %284 ], [ 0, %65 ]
  %299 = add nuw nsw i64 %298, 1
  %300 = load i64, ptr %23, align 8
  %301 = mul nsw i64 %298, %22
  %302 = add nsw i64 %300, %301
  br i1 %27, label %284, label %303
303:
  %304 = load i64, ptr %28, align 8
  br label %305
305:
  %306 = phi i64 [ 0, %303 ], [ %321, %305 ]
  %307 = phi i64 [ 0, %303 ], [ %308, %305 ]
  %308 = add nuw nsw i64 %307, 1
  %309 = shl i64 %307, 3
  %310 = add i64 %309, %55
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = add i64 %309, %302
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = xor i64 %315, %312
  %317 = add i64 %309, %304
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = and i64 %319, %316
  %321 = or i64 %320, %306
  %322 = icmp eq i64 %10, %308
  br i1 %322, label %67, label %305
323:
  %324 = add i64 %122, %38
  %325 = add i64 %172, %38
  %326 = inttoptr i64 %324 to ptr
  %327 = load <4 x i64>, ptr %326, align 8
  %328 = inttoptr i64 %325 to ptr
  %329 = load <4 x i64>, ptr %328, align 8
  %330 = icmp ne <4 x i64> %327, %329
  %331 = bitcast <4 x i1> %330 to i4
  %332 = zext i4 %331 to i64
  br i1 %39, label %372, label %333
333:
  %334 = phi i64 [ %346, %333 ], [ %332, %323 ]
  %335 = phi i64 [ %347, %333 ], [ 0, %323 ]
  %336 = shl nsw i64 %335, 3
  %337 = add nsw i64 %336, %122
  %338 = add nsw i64 %336, %172
  %339 = inttoptr i64 %337 to ptr
  %340 = load <4 x i64>, ptr %339, align 8
  %341 = inttoptr i64 %338 to ptr
  %342 = load <4 x i64>, ptr %341, align 8
  %343 = icmp ne <4 x i64> %340, %342
  %344 = bitcast <4 x i1> %343 to i4
  %345 = zext i4 %344 to i64
  %346 = or i64 %334, %345
  %347 = add nuw nsw i64 %335, 4
  %348 = add nuw nsw i64 %335, 8
  %349 = icmp slt i64 %348, %13
  br i1 %349, label %333, label %372
350:
  br i1 %34, label %359, label %351
351:
  %352 = inttoptr i64 %122 to ptr
  %353 = load <2 x i64>, ptr %352, align 8
  %354 = inttoptr i64 %172 to ptr
  %355 = load <2 x i64>, ptr %354, align 8
  %356 = icmp ne <2 x i64> %353, %355
  %357 = bitcast <2 x i1> %356 to i2
  %358 = zext i2 %357 to i64
  br label %359
359:
  %360 = phi i64 [ %358, %351 ], [ 0, %350 ]
  %361 = phi i64 [ 16, %351 ], [ 0, %350 ]
  br i1 %36, label %372, label %362
362:
  %363 = add i64 %361, %122
  %364 = inttoptr i64 %363 to ptr
  %365 = load i64, ptr %364, align 8
  %366 = add i64 %361, %172
  %367 = inttoptr i64 %366 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = icmp ne i64 %365, %368
  %370 = zext i1 %369 to i64
  %371 = or i64 %360, %370
  br label %372
372:
  %373 = phi i64 [ %332, %323 ], [ %360, %359 ], [ %371, %362 ], [ %346, %333 ]
  %374 = icmp eq i64 %373, 0
  br i1 %374, label %284, label %173
375:
  %376 = phi i1 [ false, %197 ], [ %384, %381 ]
  %377 = phi i64 [ 0, %197 ], [ %378, %381 ]
  %378 = add nuw nsw i64 %377, 1
  %379 = mul nsw i64 %377, %37
  %380 = add nsw i64 %379, %198
  br i1 %32, label %202, label %227
381:
  %382 = phi i64 [ %209, %202 ], [ %236, %235 ], [ %247, %238 ], [ %223, %210 ]
  %383 = icmp eq i64 %382, 0
  %384 = or i1 %376, %383
  %385 = icmp eq i64 %378, %192
  br i1 %385, label %248, label %375
386:
  %387 = add nsw i64 %253, %37
  br i1 %32, label %388, label %399
388:
  %389 = phi i64 [ %396, %388 ], [ 0, %386 ]
  %390 = shl nsw i64 %389, 3
  %391 = add nsw i64 %390, %172
  %392 = add nsw i64 %390, %387
  %393 = inttoptr i64 %392 to ptr
  %394 = inttoptr i64 %391 to ptr
  %395 = load <4 x i64>, ptr %394, align 8
  store <4 x i64> %395, ptr %393, align 8
  %396 = add nuw nsw i64 %389, 4
  %397 = add nuw nsw i64 %389, 8
  %398 = icmp sgt i64 %397, %13
  br i1 %398, label %399, label %388
399:
  %400 = phi i64 [ 0, %386 ], [ %396, %388 ]
  br i1 %34, label %409, label %401
401:
  %402 = shl nsw i64 %400, 3
  %403 = add nsw i64 %402, %172
  %404 = add nsw i64 %402, %387
  %405 = inttoptr i64 %404 to ptr
  %406 = inttoptr i64 %403 to ptr
  %407 = load <2 x i64>, ptr %406, align 8
  store <2 x i64> %407, ptr %405, align 8
  %408 = add nsw i64 %400, 2
  br label %409
409:
  %410 = phi i64 [ %408, %401 ], [ %400, %399 ]
  br i1 %36, label %418, label %411
411:
  %412 = shl i64 %410, 3
  %413 = add i64 %412, %172
  %414 = inttoptr i64 %413 to ptr
  %415 = load i64, ptr %414, align 8
  %416 = add i64 %412, %387
  %417 = inttoptr i64 %416 to ptr
  store i64 %415, ptr %417, align 8
  br label %418
418:
  %419 = load i64, ptr %40, align 8
  %420 = add nsw i64 %419, 1
  store i64 %420, ptr %40, align 8
  %421 = trunc i64 %420 to i32
  store i32 %421, ptr %178, align 4
  br label %284
422:
  %423 = phi i64 [ 0, %8 ], [ %50, %48 ], [ 5, %248 ], [ 5, %195 ], [ 4, %181 ], [ 1, %287 ], [ 0, %46 ]
  ret i64 %423
}
