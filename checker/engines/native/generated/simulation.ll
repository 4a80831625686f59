; made from 42cd6730bf60504c0fde5f5712da4e38b0c744be2e4127ce2d269d35d5a27655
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
  br i1 %9, label %181, label %215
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
  %64 = phi i64 [ %172, %170 ], [ %203, %207 ]
  %65 = icmp slt i64 %64, 0
  %66 = select i1 %65, i64 %3, i64 0
  %67 = getelementptr i32, ptr %2, i64 %64
  %68 = getelementptr i32, ptr %67, i64 %66
  %69 = load i32, ptr %68, align 4
  %70 = sext i32 %69 to i64
  %71 = add nsw i64 %70, -1
  %72 = mul nsw i64 %210, %71
  %73 = add nsw i64 %72, %209
  br i1 %211, label %74, label %91
74:
  %75 = phi i64 [ %87, %74 ], [ 0, %63 ]
  %76 = phi i64 [ %88, %74 ], [ 0, %63 ]
  %77 = shl nsw i64 %76, 3
  %78 = add nsw i64 %77, %73
  %79 = add nsw i64 %77, %4
  %80 = inttoptr i64 %78 to ptr
  %81 = load <4 x i64>, ptr %80, align 8
  %82 = inttoptr i64 %79 to ptr
  %83 = load <4 x i64>, ptr %82, align 8
  %84 = icmp ne <4 x i64> %81, %83
  %85 = bitcast <4 x i1> %84 to i4
  %86 = zext i4 %85 to i64
  %87 = or i64 %75, %86
  %88 = add nuw nsw i64 %76, 4
  %89 = add nuw nsw i64 %76, 8
  %90 = icmp sgt i64 %89, %6
  br i1 %90, label %91, label %74
91:
  %92 = phi i64 [ 0, %63 ], [ %87, %74 ]
  %93 = phi i64 [ 0, %63 ], [ %88, %74 ]
  br i1 %213, label %107, label %94
94:
  %95 = shl nsw i64 %93, 3
  %96 = add nsw i64 %95, %73
  %97 = add nsw i64 %95, %4
  %98 = inttoptr i64 %96 to ptr
  %99 = load <2 x i64>, ptr %98, align 8
  %100 = inttoptr i64 %97 to ptr
  %101 = load <2 x i64>, ptr %100, align 8
  %102 = icmp ne <2 x i64> %99, %101
  %103 = bitcast <2 x i1> %102 to i2
  %104 = zext i2 %103 to i64
  %105 = or i64 %92, %104
  %106 = add nsw i64 %93, 2
  br label %107
107:
  %108 = phi i64 [ %105, %94 ], [ %92, %91 ]
  %109 = phi i64 [ %106, %94 ], [ %93, %91 ]
  br i1 %13, label %246, label %110
110:
  %111 = shl i64 %109, 3
  %112 = add i64 %111, %73
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = add i64 %111, %4
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = icmp ne i64 %114, %117
  %119 = zext i1 %118 to i64
  %120 = or i64 %108, %119
  br label %246
121:
  %122 = add nsw i64 %73, %214
  br i1 %211, label %123, label %140
123:
  %124 = phi i64 [ %136, %123 ], [ 0, %121 ]
  %125 = phi i64 [ %137, %123 ], [ 0, %121 ]
  %126 = shl nsw i64 %125, 3
  %127 = add nsw i64 %126, %122
  %128 = add nsw i64 %126, %5
  %129 = inttoptr i64 %127 to ptr
  %130 = load <4 x i64>, ptr %129, align 8
  %131 = inttoptr i64 %128 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  %133 = icmp ne <4 x i64> %130, %132
  %134 = bitcast <4 x i1> %133 to i4
  %135 = zext i4 %134 to i64
  %136 = or i64 %124, %135
  %137 = add nuw nsw i64 %125, 4
  %138 = add nuw nsw i64 %125, 8
  %139 = icmp sgt i64 %138, %6
  br i1 %139, label %140, label %123
140:
  %141 = phi i64 [ 0, %121 ], [ %136, %123 ]
  %142 = phi i64 [ 0, %121 ], [ %137, %123 ]
  br i1 %213, label %156, label %143
143:
  %144 = shl nsw i64 %142, 3
  %145 = add nsw i64 %144, %122
  %146 = add nsw i64 %144, %5
  %147 = inttoptr i64 %145 to ptr
  %148 = load <2 x i64>, ptr %147, align 8
  %149 = inttoptr i64 %146 to ptr
  %150 = load <2 x i64>, ptr %149, align 8
  %151 = icmp ne <2 x i64> %148, %150
  %152 = bitcast <2 x i1> %151 to i2
  %153 = zext i2 %152 to i64
  %154 = or i64 %141, %153
  %155 = add nsw i64 %142, 2
  br label %156
156:
  %157 = phi i64 [ %154, %143 ], [ %141, %140 ]
  %158 = phi i64 [ %155, %143 ], [ %142, %140 ]
  br i1 %13, label %249, label %159
159:
  %160 = shl i64 %158, 3
  %161 = add i64 %160, %122
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = add i64 %160, %5
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = icmp ne i64 %163, %166
  %168 = zext i1 %167 to i64
  %169 = or i64 %157, %168
  br label %249
170:
  %171 = add nsw i64 %64, 1
  %172 = and i64 %171, %202
  %173 = icmp slt i64 %172, 0
  %174 = select i1 %173, i64 %3, i64 0
  %175 = getelementptr i32, ptr %2, i64 %172
  %176 = getelementptr i32, ptr %175, i64 %174
  %177 = load i32, ptr %176, align 4
  %178 = icmp eq i32 %177, 0
  br i1 %178, label %179, label %63
179:
  %180 = phi i64 [ %203, %189 ], [ %64, %249 ], [ %172, %170 ]
  store i64 %180, ptr %0, align 8
  ret void
181:
  %182 = phi i64 [ -7046029254386353131, %215 ], [ -7046029254386353131, %20 ], [ %244, %224 ]
  br i1 %13, label %189, label %183
183:
  %184 = shl i64 %8, 3
  %185 = add i64 %184, %5
  %186 = inttoptr i64 %185 to ptr
  %187 = load i64, ptr %186, align 8
  %188 = xor i64 %187, %182
  br label %189
189:
  %190 = phi i64 [ %188, %183 ], [ %182, %181 ]
  %191 = lshr i64 %190, 32
  %192 = xor i64 %191, %190
  %193 = mul i64 %192, -2960836687051489901
  %194 = lshr i64 %193, 32
  %195 = xor i64 %194, %193
  %196 = mul i64 %195, -2960836687051489901
  %197 = lshr i64 %196, 32
  %198 = xor i64 %197, %196
  %199 = or i64 %198, 4294967296
  %200 = xor i64 %199, %31
  %201 = lshr i64 %200, 20
  %202 = add nsw i64 %3, -1
  %203 = and i64 %201, %202
  %204 = getelementptr i32, ptr %2, i64 %203
  %205 = load i32, ptr %204, align 4
  %206 = icmp eq i32 %205, 0
  br i1 %206, label %179, label %207
207:
  %208 = getelementptr i8, ptr %1, i64 88
  %209 = load i64, ptr %208, align 8
  %210 = shl nsw i64 %6, 4
  %211 = icmp sgt i64 %6, 3
  %212 = and i64 %6, 2
  %213 = icmp eq i64 %212, 0
  %214 = shl nsw i64 %6, 3
  br label %63
215:
  %216 = and i64 %8, -9223372036854775807
  %217 = icmp eq i64 %216, 1
  %218 = lshr i64 %8, 1
  %219 = zext i1 %217 to i64
  %220 = add nuw nsw i64 %218, %219
  %221 = icmp eq i64 %220, 0
  br i1 %221, label %181, label %222
222:
  %223 = add i64 %5, 8
  br label %224
224:
  %225 = phi i64 [ -7046029254386353131, %222 ], [ %244, %224 ]
  %226 = phi i64 [ %220, %222 ], [ %228, %224 ]
  %227 = phi i64 [ 0, %222 ], [ %229, %224 ]
  %228 = add nsw i64 %226, -1
  %229 = add nuw i64 %227, 2
  %230 = shl i64 %227, 3
  %231 = add i64 %230, %5
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = xor i64 %233, -2960836687051489901
  %235 = add i64 %223, %230
  %236 = inttoptr i64 %235 to ptr
  %237 = load i64, ptr %236, align 8
  %238 = xor i64 %237, %225
  %239 = zext i64 %234 to i128
  %240 = zext i64 %238 to i128
  %241 = mul nuw i128 %240, %239
  %242 = lshr i128 %241, 64
  %243 = xor i128 %242, %241
  %244 = trunc i128 %243 to i64
  %245 = icmp samesign ugt i64 %226, 1
  br i1 %245, label %224, label %181
246:
  %247 = phi i64 [ %120, %110 ], [ %108, %107 ]
  %248 = icmp eq i64 %247, 0
  br i1 %248, label %121, label %170
249:
  %250 = phi i64 [ %169, %159 ], [ %157, %156 ]
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %179, label %170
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
  br i1 %18, label %416, label %19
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
  %37 = getelementptr i8, ptr %6, i64 8
  %38 = getelementptr i8, ptr %2, i64 24
  %39 = getelementptr i8, ptr %2, i64 32
  %40 = getelementptr i8, ptr %2, i64 40
  %41 = shl nsw i64 %13, 3
  %42 = getelementptr i8, ptr %2, i64 88
  %43 = shl nsw i64 %13, 4
  br label %283
44:
  %45 = icmp sgt i64 %285, 1
  br i1 %45, label %283, label %416
46:
  %47 = phi i64 [ %190, %183 ], [ %60, %50 ]
  %48 = phi i64 [ 3, %183 ], [ 2, %50 ]
  %49 = getelementptr i8, ptr %6, i64 16
  store i64 %47, ptr %49, align 8
  br label %416
50:
  %51 = load i64, ptr %21, align 8
  %52 = mul nsw i64 %284, %22
  %53 = add nsw i64 %51, %52
  %54 = load i64, ptr %2, align 8
  %55 = load i64, ptr %23, align 8
  %56 = load i64, ptr %24, align 8
  %57 = load i64, ptr %25, align 8
  %58 = load i64, ptr %26, align 8
  %59 = inttoptr i64 %54 to ptr
  %60 = tail call i64 %59(i64 %53, i64 %55, i64 %56, i64 %57, i64 %58)
  %61 = load i64, ptr %24, align 8
  %62 = icmp sgt i64 %60, %61
  br i1 %62, label %46, label %63
63:
  %64 = icmp slt i64 %60, 1
  br i1 %64, label %44, label %292
65:
  %66 = icmp eq i64 %317, 0
  br i1 %66, label %280, label %67
67:
  %68 = icmp eq i64 %293, 0
  %69 = load i64, ptr %0, align 8
  br i1 %68, label %70, label %118
70:
  %71 = load i64, ptr %29, align 8
  %72 = load i64, ptr %30, align 8
  %73 = icmp sgt i64 %69, 3
  br i1 %73, label %74, label %85
74:
  %75 = phi i64 [ %82, %74 ], [ 0, %70 ]
  %76 = shl nsw i64 %75, 3
  %77 = add nsw i64 %76, %53
  %78 = add nsw i64 %76, %72
  %79 = inttoptr i64 %78 to ptr
  %80 = inttoptr i64 %77 to ptr
  %81 = load <4 x i64>, ptr %80, align 8
  store <4 x i64> %81, ptr %79, align 8
  %82 = add nuw nsw i64 %75, 4
  %83 = add nuw nsw i64 %75, 8
  %84 = icmp sgt i64 %83, %69
  br i1 %84, label %85, label %74
85:
  %86 = phi i64 [ 0, %70 ], [ %82, %74 ]
  %87 = and i64 %69, 2
  %88 = icmp eq i64 %87, 0
  br i1 %88, label %97, label %89
89:
  %90 = shl nsw i64 %86, 3
  %91 = add nsw i64 %90, %53
  %92 = add nsw i64 %90, %72
  %93 = inttoptr i64 %92 to ptr
  %94 = inttoptr i64 %91 to ptr
  %95 = load <2 x i64>, ptr %94, align 8
  store <2 x i64> %95, ptr %93, align 8
  %96 = add nsw i64 %86, 2
  br label %97
97:
  %98 = phi i64 [ %96, %89 ], [ %86, %85 ]
  %99 = and i64 %69, 1
  %100 = icmp eq i64 %99, 0
  br i1 %100, label %108, label %101
101:
  %102 = shl i64 %98, 3
  %103 = add i64 %102, %53
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = add i64 %102, %72
  %107 = inttoptr i64 %106 to ptr
  store i64 %105, ptr %107, align 8
  br label %108
108:
  %109 = load i64, ptr %31, align 8
  %110 = load i64, ptr %30, align 8
  %111 = load i64, ptr %25, align 8
  %112 = load i64, ptr %26, align 8
  %113 = inttoptr i64 %109 to ptr
  %114 = tail call i64 %113(i64 %110, i64 %71, i64 1, i64 %111, i64 %112)
  %115 = load i64, ptr %0, align 8
  %116 = shl nsw i64 %115, 3
  %117 = add nsw i64 %116, %71
  br label %118
118:
  %119 = phi i64 [ %115, %108 ], [ %69, %67 ]
  %120 = phi i64 [ %117, %108 ], [ %293, %67 ]
  %121 = load i64, ptr %29, align 8
  %122 = load i64, ptr %11, align 8
  %123 = load i64, ptr %30, align 8
  %124 = icmp sgt i64 %119, 3
  br i1 %124, label %125, label %136
125:
  %126 = phi i64 [ %133, %125 ], [ 0, %118 ]
  %127 = shl nsw i64 %126, 3
  %128 = add nsw i64 %127, %298
  %129 = add nsw i64 %127, %123
  %130 = inttoptr i64 %129 to ptr
  %131 = inttoptr i64 %128 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  store <4 x i64> %132, ptr %130, align 8
  %133 = add nuw nsw i64 %126, 4
  %134 = add nuw nsw i64 %126, 8
  %135 = icmp sgt i64 %134, %119
  br i1 %135, label %136, label %125
136:
  %137 = phi i64 [ 0, %118 ], [ %133, %125 ]
  %138 = and i64 %119, 2
  %139 = icmp eq i64 %138, 0
  br i1 %139, label %148, label %140
140:
  %141 = shl nsw i64 %137, 3
  %142 = add nsw i64 %141, %298
  %143 = add nsw i64 %141, %123
  %144 = inttoptr i64 %143 to ptr
  %145 = inttoptr i64 %142 to ptr
  %146 = load <2 x i64>, ptr %145, align 8
  store <2 x i64> %146, ptr %144, align 8
  %147 = add nsw i64 %137, 2
  br label %148
148:
  %149 = phi i64 [ %147, %140 ], [ %137, %136 ]
  %150 = and i64 %119, 1
  %151 = icmp eq i64 %150, 0
  br i1 %151, label %159, label %152
152:
  %153 = shl i64 %149, 3
  %154 = add i64 %153, %298
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = add i64 %153, %123
  %158 = inttoptr i64 %157 to ptr
  store i64 %156, ptr %158, align 8
  br label %159
159:
  %160 = shl nsw i64 %122, 4
  %161 = add nsw i64 %160, %121
  %162 = load i64, ptr %31, align 8
  %163 = load i64, ptr %30, align 8
  %164 = load i64, ptr %25, align 8
  %165 = load i64, ptr %26, align 8
  %166 = inttoptr i64 %162 to ptr
  %167 = tail call i64 %166(i64 %163, i64 %161, i64 1, i64 %164, i64 %165)
  %168 = load i64, ptr %0, align 8
  %169 = shl nsw i64 %168, 3
  %170 = add nsw i64 %169, %161
  br i1 %32, label %319, label %336
171:
  store i64 0, ptr %9, align 8
  call fastcc void @0(ptr %9, ptr nonnull readonly %2, ptr %4, i64 %5, i64 %120, i64 %170, i64 %13)
  %172 = load i64, ptr %9, align 8
  %173 = icmp slt i64 %172, 0
  %174 = select i1 %173, i64 %5, i64 0
  %175 = getelementptr i32, ptr %4, i64 %172
  %176 = getelementptr i32, ptr %175, i64 %174
  %177 = load i32, ptr %176, align 4
  %178 = icmp eq i32 %177, 0
  br i1 %178, label %179, label %280
179:
  %180 = load i64, ptr %37, align 8
  %181 = shl nsw i64 %180, 1
  %182 = icmp slt i64 %181, %5
  br i1 %182, label %183, label %416
183:
  %184 = load i64, ptr %38, align 8
  %185 = load i64, ptr %39, align 8
  %186 = load i64, ptr %40, align 8
  %187 = load i64, ptr %25, align 8
  %188 = load i64, ptr %26, align 8
  %189 = inttoptr i64 %184 to ptr
  %190 = tail call i64 %189(i64 %120, i64 %185, i64 %186, i64 %187, i64 %188)
  %191 = load i64, ptr %40, align 8
  %192 = icmp sgt i64 %190, %191
  br i1 %192, label %46, label %193
193:
  %194 = icmp slt i64 %190, 1
  br i1 %194, label %416, label %195
195:
  %196 = load i64, ptr %39, align 8
  br label %369
197:
  %198 = phi i64 [ %210, %197 ], [ 0, %369 ]
  %199 = phi i64 [ %211, %197 ], [ 0, %369 ]
  %200 = shl nsw i64 %199, 3
  %201 = add nsw i64 %200, %374
  %202 = add nsw i64 %200, %170
  %203 = inttoptr i64 %201 to ptr
  %204 = load <4 x i64>, ptr %203, align 8
  %205 = inttoptr i64 %202 to ptr
  %206 = load <4 x i64>, ptr %205, align 8
  %207 = icmp ne <4 x i64> %204, %206
  %208 = bitcast <4 x i1> %207 to i4
  %209 = zext i4 %208 to i64
  %210 = or i64 %198, %209
  %211 = add nuw nsw i64 %199, 4
  %212 = add nuw nsw i64 %199, 8
  %213 = icmp sgt i64 %212, %13
  br i1 %213, label %214, label %197
214:
  %215 = phi i64 [ 0, %369 ], [ %210, %197 ]
  %216 = phi i64 [ 0, %369 ], [ %211, %197 ]
  br i1 %34, label %230, label %217
217:
  %218 = shl nsw i64 %216, 3
  %219 = add nsw i64 %218, %374
  %220 = add nsw i64 %218, %170
  %221 = inttoptr i64 %219 to ptr
  %222 = load <2 x i64>, ptr %221, align 8
  %223 = inttoptr i64 %220 to ptr
  %224 = load <2 x i64>, ptr %223, align 8
  %225 = icmp ne <2 x i64> %222, %224
  %226 = bitcast <2 x i1> %225 to i2
  %227 = zext i2 %226 to i64
  %228 = or i64 %215, %227
  %229 = add nsw i64 %216, 2
  br label %230
230:
  %231 = phi i64 [ %228, %217 ], [ %215, %214 ]
  %232 = phi i64 [ %229, %217 ], [ %216, %214 ]
  br i1 %36, label %375, label %233
233:
  %234 = shl i64 %232, 3
  %235 = add i64 %234, %374
  %236 = inttoptr i64 %235 to ptr
  %237 = load i64, ptr %236, align 8
  %238 = add i64 %234, %170
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = icmp ne i64 %237, %240
  %242 = zext i1 %241 to i64
  %243 = or i64 %231, %242
  br label %375
244:
  br i1 %378, label %245, label %416
245:
  %246 = load i64, ptr %42, align 8
  %247 = load i64, ptr %37, align 8
  %248 = mul nsw i64 %43, %247
  %249 = add nsw i64 %248, %246
  br i1 %32, label %250, label %261
250:
  %251 = phi i64 [ %258, %250 ], [ 0, %245 ]
  %252 = shl nsw i64 %251, 3
  %253 = add nsw i64 %252, %120
  %254 = add nsw i64 %252, %249
  %255 = inttoptr i64 %254 to ptr
  %256 = inttoptr i64 %253 to ptr
  %257 = load <4 x i64>, ptr %256, align 8
  store <4 x i64> %257, ptr %255, align 8
  %258 = add nuw nsw i64 %251, 4
  %259 = add nuw nsw i64 %251, 8
  %260 = icmp sgt i64 %259, %13
  br i1 %260, label %261, label %250
261:
  %262 = phi i64 [ 0, %245 ], [ %258, %250 ]
  br i1 %34, label %271, label %263
263:
  %264 = shl nsw i64 %262, 3
  %265 = add nsw i64 %264, %120
  %266 = add nsw i64 %264, %249
  %267 = inttoptr i64 %266 to ptr
  %268 = inttoptr i64 %265 to ptr
  %269 = load <2 x i64>, ptr %268, align 8
  store <2 x i64> %269, ptr %267, align 8
  %270 = add nsw i64 %262, 2
  br label %271
271:
  %272 = phi i64 [ %270, %263 ], [ %262, %261 ]
  br i1 %36, label %380, label %273
273:
  %274 = shl i64 %272, 3
  %275 = add i64 %274, %120
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = add i64 %274, %249
  %279 = inttoptr i64 %278 to ptr
  store i64 %277, ptr %279, align 8
  br label %380
280:
  %281 = phi i64 [ %293, %65 ], [ %120, %366 ], [ %120, %412 ], [ %120, %171 ], [ %293, %292 ]
  %282 = icmp eq i64 %60, %295
  br i1 %282, label %44, label %292
283:
  %284 = phi i64 [ %14, %19 ], [ %287, %44 ]
  %285 = phi i64 [ %17, %19 ], [ %286, %44 ]
  %286 = add nsw i64 %285, -1
  %287 = add i64 %284, 1
  store i64 %284, ptr %6, align 8
  %288 = load i64, ptr %20, align 8
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = icmp eq i64 %290, 0
  br i1 %291, label %50, label %416
292:
  %293 = phi i64 [ %281, %280 ], [ 0, %63 ]
  %294 = phi i64 [ %295, %280 ], [ 0, %63 ]
  %295 = add nuw nsw i64 %294, 1
  %296 = load i64, ptr %23, align 8
  %297 = mul nsw i64 %294, %22
  %298 = add nsw i64 %296, %297
  br i1 %27, label %280, label %299
299:
  %300 = load i64, ptr %28, align 8
  br label %301
301:
  %302 = phi i64 [ 0, %299 ], [ %317, %301 ]
  %303 = phi i64 [ 0, %299 ], [ %304, %301 ]
  %304 = add nuw nsw i64 %303, 1
  %305 = shl i64 %303, 3
  %306 = add i64 %305, %53
  %307 = inttoptr i64 %306 to ptr
  %308 = load i64, ptr %307, align 8
  %309 = add i64 %305, %298
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = xor i64 %311, %308
  %313 = add i64 %305, %300
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = and i64 %315, %312
  %317 = or i64 %316, %302
  %318 = icmp eq i64 %10, %304
  br i1 %318, label %65, label %301
319:
  %320 = phi i64 [ %332, %319 ], [ 0, %159 ]
  %321 = phi i64 [ %333, %319 ], [ 0, %159 ]
  %322 = shl nsw i64 %321, 3
  %323 = add nsw i64 %322, %120
  %324 = add nsw i64 %322, %170
  %325 = inttoptr i64 %323 to ptr
  %326 = load <4 x i64>, ptr %325, align 8
  %327 = inttoptr i64 %324 to ptr
  %328 = load <4 x i64>, ptr %327, align 8
  %329 = icmp ne <4 x i64> %326, %328
  %330 = bitcast <4 x i1> %329 to i4
  %331 = zext i4 %330 to i64
  %332 = or i64 %320, %331
  %333 = add nuw nsw i64 %321, 4
  %334 = add nuw nsw i64 %321, 8
  %335 = icmp sgt i64 %334, %13
  br i1 %335, label %336, label %319
336:
  %337 = phi i64 [ 0, %159 ], [ %332, %319 ]
  %338 = phi i64 [ 0, %159 ], [ %333, %319 ]
  br i1 %34, label %352, label %339
339:
  %340 = shl nsw i64 %338, 3
  %341 = add nsw i64 %340, %120
  %342 = add nsw i64 %340, %170
  %343 = inttoptr i64 %341 to ptr
  %344 = load <2 x i64>, ptr %343, align 8
  %345 = inttoptr i64 %342 to ptr
  %346 = load <2 x i64>, ptr %345, align 8
  %347 = icmp ne <2 x i64> %344, %346
  %348 = bitcast <2 x i1> %347 to i2
  %349 = zext i2 %348 to i64
  %350 = or i64 %337, %349
  %351 = add nsw i64 %338, 2
  br label %352
352:
  %353 = phi i64 [ %350, %339 ], [ %337, %336 ]
  %354 = phi i64 [ %351, %339 ], [ %338, %336 ]
  br i1 %36, label %366, label %355
355:
  %356 = shl i64 %354, 3
  %357 = add i64 %356, %120
  %358 = inttoptr i64 %357 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = add i64 %356, %170
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = icmp ne i64 %359, %362
  %364 = zext i1 %363 to i64
  %365 = or i64 %353, %364
  br label %366
366:
  %367 = phi i64 [ %365, %355 ], [ %353, %352 ]
  %368 = icmp eq i64 %367, 0
  br i1 %368, label %280, label %171
369:
  %370 = phi i1 [ false, %195 ], [ %378, %375 ]
  %371 = phi i64 [ 0, %195 ], [ %372, %375 ]
  %372 = add nuw nsw i64 %371, 1
  %373 = mul nsw i64 %371, %41
  %374 = add nsw i64 %373, %196
  br i1 %32, label %197, label %214
375:
  %376 = phi i64 [ %243, %233 ], [ %231, %230 ]
  %377 = icmp eq i64 %376, 0
  %378 = or i1 %370, %377
  %379 = icmp eq i64 %372, %190
  br i1 %379, label %244, label %369
380:
  %381 = add nsw i64 %249, %41
  br i1 %32, label %382, label %393
382:
  %383 = phi i64 [ %390, %382 ], [ 0, %380 ]
  %384 = shl nsw i64 %383, 3
  %385 = add nsw i64 %384, %170
  %386 = add nsw i64 %384, %381
  %387 = inttoptr i64 %386 to ptr
  %388 = inttoptr i64 %385 to ptr
  %389 = load <4 x i64>, ptr %388, align 8
  store <4 x i64> %389, ptr %387, align 8
  %390 = add nuw nsw i64 %383, 4
  %391 = add nuw nsw i64 %383, 8
  %392 = icmp sgt i64 %391, %13
  br i1 %392, label %393, label %382
393:
  %394 = phi i64 [ 0, %380 ], [ %390, %382 ]
  br i1 %34, label %403, label %395
395:
  %396 = shl nsw i64 %394, 3
  %397 = add nsw i64 %396, %170
  %398 = add nsw i64 %396, %381
  %399 = inttoptr i64 %398 to ptr
  %400 = inttoptr i64 %397 to ptr
  %401 = load <2 x i64>, ptr %400, align 8
  store <2 x i64> %401, ptr %399, align 8
  %402 = add nsw i64 %394, 2
  br label %403
403:
  %404 = phi i64 [ %402, %395 ], [ %394, %393 ]
  br i1 %36, label %412, label %405
405:
  %406 = shl i64 %404, 3
  %407 = add i64 %406, %170
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = add i64 %406, %381
  %411 = inttoptr i64 %410 to ptr
  store i64 %409, ptr %411, align 8
  br label %412
412:
  %413 = load i64, ptr %37, align 8
  %414 = add nsw i64 %413, 1
  store i64 %414, ptr %37, align 8
  %415 = trunc i64 %414 to i32
  store i32 %415, ptr %176, align 4
  br label %280
416:
  %417 = phi i64 [ 0, %8 ], [ %48, %46 ], [ 5, %244 ], [ 5, %193 ], [ 4, %179 ], [ 1, %283 ], [ 0, %44 ]
  ret i64 %417
}
