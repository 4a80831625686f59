; made from 563eeae9426ccba335e7d584398596d969638b80e5f52cf30242ae7482b3857b
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @images(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, i64 %6) nounwind {
  %8 = getelementptr i8, ptr %2, i64 72
  %9 = load i64, ptr %8, align 8
  %10 = load i64, ptr %0, align 8
  %11 = sub nsw i64 %9, %10
  %12 = icmp slt i64 %5, 1
  br i1 %12, label %123, label %13
13:
  %14 = getelementptr i8, ptr %0, i64 392
  %15 = getelementptr i8, ptr %0, i64 64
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
  %50 = inttoptr i64 %48 to ptr
  %51 = load <4 x i64>, ptr %50, align 8
  %52 = inttoptr i64 %49 to ptr
  store <4 x i64> %51, ptr %52, align 8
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
  %64 = inttoptr i64 %62 to ptr
  %65 = load <2 x i64>, ptr %64, align 8
  %66 = inttoptr i64 %63 to ptr
  store <2 x i64> %65, ptr %66, align 8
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
  %96 = inttoptr i64 %94 to ptr
  %97 = load <4 x i64>, ptr %96, align 8
  %98 = inttoptr i64 %95 to ptr
  store <4 x i64> %97, ptr %98, align 8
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
  %108 = inttoptr i64 %106 to ptr
  %109 = load <2 x i64>, ptr %108, align 8
  %110 = inttoptr i64 %107 to ptr
  store <2 x i64> %109, ptr %110, align 8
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
  %8 = icmp sgt i64 %6, 4
  br i1 %8, label %9, label %99
9:
  %10 = tail call i64 @llvm.usub.sat.i64(i64 %6, i64 12)
  %11 = icmp ult i64 %6, 13
  br i1 %11, label %54, label %12
12:
  %13 = phi i64 [ %51, %12 ], [ -7046029254386353131, %9 ]
  %14 = phi i64 [ %52, %12 ], [ 0, %9 ]
  %15 = shl nsw i64 %14, 3
  %16 = add nsw i64 %15, %4
  %17 = inttoptr i64 %16 to ptr
  %18 = load <8 x i32>, ptr %17, align 8
  %19 = add i64 %16, 32
  %20 = inttoptr i64 %19 to ptr
  %21 = load <8 x i32>, ptr %20, align 8
  %22 = add i64 %16, 64
  %23 = inttoptr i64 %22 to ptr
  %24 = load <8 x i32>, ptr %23, align 8
  %25 = add <8 x i32> %18, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %26 = bitcast <8 x i32> %25 to <4 x i64>
  %27 = bitcast <8 x i32> %25 to <4 x i64>
  %28 = and <4 x i64> %27, splat (i64 4294967295)
  %29 = lshr <4 x i64> %26, splat (i64 32)
  %30 = mul nuw <4 x i64> %28, %29
  %31 = add <8 x i32> %21, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %32 = bitcast <8 x i32> %31 to <4 x i64>
  %33 = bitcast <8 x i32> %31 to <4 x i64>
  %34 = and <4 x i64> %33, splat (i64 4294967295)
  %35 = lshr <4 x i64> %32, splat (i64 32)
  %36 = mul nuw <4 x i64> %34, %35
  %37 = add <8 x i32> %24, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %38 = bitcast <8 x i32> %37 to <4 x i64>
  %39 = bitcast <8 x i32> %37 to <4 x i64>
  %40 = and <4 x i64> %39, splat (i64 4294967295)
  %41 = lshr <4 x i64> %38, splat (i64 32)
  %42 = mul nuw <4 x i64> %40, %41
  %43 = add <4 x i64> %36, %30
  %44 = add <4 x i64> %43, %42
  %45 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %44)
  %46 = xor i64 %45, %13
  %47 = zext i64 %46 to i128
  %48 = mul nuw i128 %47, 15485907386658061715
  %49 = lshr i128 %48, 64
  %50 = xor i128 %49, %48
  %51 = trunc i128 %50 to i64
  %52 = add nuw nsw i64 %14, 12
  %53 = icmp slt i64 %52, %10
  br i1 %53, label %12, label %54
54:
  %55 = phi i64 [ -7046029254386353131, %9 ], [ %51, %12 ]
  %56 = shl nsw i64 %10, 3
  %57 = add nsw i64 %56, %4
  %58 = sub nsw i64 %6, %10
  %59 = inttoptr i64 %57 to ptr
  %60 = load <8 x i32>, ptr %59, align 8
  %61 = shl i64 %58, 2
  %62 = and i64 %61, -8
  %63 = add i64 %57, -16
  %64 = add i64 %63, %62
  %65 = inttoptr i64 %64 to ptr
  %66 = load <8 x i32>, ptr %65, align 8
  %67 = shl i64 %6, 3
  %68 = add i64 %4, -32
  %69 = add i64 %68, %67
  %70 = inttoptr i64 %69 to ptr
  %71 = load <8 x i32>, ptr %70, align 8
  %72 = add <8 x i32> %60, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %73 = bitcast <8 x i32> %72 to <4 x i64>
  %74 = bitcast <8 x i32> %72 to <4 x i64>
  %75 = and <4 x i64> %74, splat (i64 4294967295)
  %76 = lshr <4 x i64> %73, splat (i64 32)
  %77 = mul nuw <4 x i64> %75, %76
  %78 = add <8 x i32> %66, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %79 = bitcast <8 x i32> %78 to <4 x i64>
  %80 = bitcast <8 x i32> %78 to <4 x i64>
  %81 = and <4 x i64> %80, splat (i64 4294967295)
  %82 = lshr <4 x i64> %79, splat (i64 32)
  %83 = mul nuw <4 x i64> %81, %82
  %84 = add <8 x i32> %71, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %85 = bitcast <8 x i32> %84 to <4 x i64>
  %86 = bitcast <8 x i32> %84 to <4 x i64>
  %87 = and <4 x i64> %86, splat (i64 4294967295)
  %88 = lshr <4 x i64> %85, splat (i64 32)
  %89 = mul nuw <4 x i64> %87, %88
  %90 = add <4 x i64> %83, %77
  %91 = add <4 x i64> %90, %89
  %92 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %91)
  %93 = xor i64 %92, %55
  %94 = zext i64 %93 to i128
  %95 = mul nuw i128 %94, 15485907386658061715
  %96 = lshr i128 %95, 64
  %97 = xor i128 %96, %95
  %98 = trunc i128 %97 to i64
  br i1 %11, label %351, label %309
99:
  %100 = add nsw i64 %6, -1
  %101 = icmp slt i64 %6, 2
  br i1 %101, label %102, label %112
102:
  %103 = phi i64 [ -7046029254386353131, %112 ], [ -7046029254386353131, %99 ], [ %142, %122 ]
  %104 = and i64 %6, 1
  %105 = icmp eq i64 %104, 0
  br i1 %105, label %299, label %106
106:
  %107 = shl i64 %100, 3
  %108 = add i64 %107, %4
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = xor i64 %110, %103
  br label %299
112:
  %113 = and i64 %100, -9223372036854775807
  %114 = icmp eq i64 %113, 1
  %115 = icmp ne i64 %6, 2
  %116 = zext i1 %115 to i64
  %117 = zext i1 %114 to i64
  %118 = add nuw nsw i64 %117, %116
  %119 = icmp eq i64 %118, 0
  br i1 %119, label %102, label %120
120:
  %121 = add i64 %4, 8
  br label %122
122:
  %123 = phi i64 [ -7046029254386353131, %120 ], [ %142, %122 ]
  %124 = phi i64 [ %118, %120 ], [ %126, %122 ]
  %125 = phi i64 [ 0, %120 ], [ %127, %122 ]
  %126 = add nsw i64 %124, -1
  %127 = add nuw nsw i64 %125, 2
  %128 = shl i64 %125, 3
  %129 = add i64 %128, %4
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = xor i64 %131, -2960836687051489901
  %133 = add i64 %121, %128
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = xor i64 %135, %123
  %137 = zext i64 %132 to i128
  %138 = zext i64 %136 to i128
  %139 = mul nuw i128 %138, %137
  %140 = lshr i128 %139, 64
  %141 = xor i128 %140, %139
  %142 = trunc i128 %141 to i64
  %143 = icmp samesign ugt i64 %124, 1
  br i1 %143, label %122, label %102
144:
  %145 = phi i64 [ %290, %288 ], [ %450, %454 ]
  %146 = icmp slt i64 %145, 0
  %147 = select i1 %146, i64 %3, i64 0
  %148 = getelementptr i32, ptr %2, i64 %145
  %149 = getelementptr i32, ptr %148, i64 %147
  %150 = load i32, ptr %149, align 4
  %151 = sext i32 %150 to i64
  %152 = add nsw i64 %151, -1
  %153 = mul nsw i64 %457, %152
  %154 = add nsw i64 %153, %456
  br i1 %458, label %155, label %189
155:
  br i1 %467, label %156, label %489
156:
  %157 = phi i64 [ %186, %156 ], [ 0, %155 ]
  %158 = phi i64 [ %187, %156 ], [ 0, %155 ]
  %159 = shl nsw i64 %158, 3
  %160 = add nsw i64 %159, %154
  %161 = add nsw i64 %159, %4
  %162 = inttoptr i64 %160 to ptr
  %163 = load <4 x i64>, ptr %162, align 8
  %164 = add i64 %160, 32
  %165 = inttoptr i64 %164 to ptr
  %166 = load <4 x i64>, ptr %165, align 8
  %167 = add i64 %160, 64
  %168 = inttoptr i64 %167 to ptr
  %169 = load <4 x i64>, ptr %168, align 8
  %170 = inttoptr i64 %161 to ptr
  %171 = load <4 x i64>, ptr %170, align 8
  %172 = add i64 %161, 32
  %173 = inttoptr i64 %172 to ptr
  %174 = load <4 x i64>, ptr %173, align 8
  %175 = add i64 %161, 64
  %176 = inttoptr i64 %175 to ptr
  %177 = load <4 x i64>, ptr %176, align 8
  %178 = icmp ne <4 x i64> %163, %171
  %179 = icmp ne <4 x i64> %166, %174
  %180 = or <4 x i1> %178, %179
  %181 = icmp ne <4 x i64> %169, %177
  %182 = or <4 x i1> %180, %181
  %183 = bitcast <4 x i1> %182 to i4
  %184 = icmp ne i4 %183, 0
  %185 = zext i1 %184 to i64
  %186 = or i64 %157, %185
  %187 = add nuw nsw i64 %158, 12
  %188 = icmp slt i64 %187, %466
  br i1 %188, label %156, label %489
189:
  br i1 %460, label %197, label %190
190:
  %191 = inttoptr i64 %154 to ptr
  %192 = load <2 x i64>, ptr %191, align 8
  %193 = load <2 x i64>, ptr %461, align 8
  %194 = icmp ne <2 x i64> %192, %193
  %195 = bitcast <2 x i1> %194 to i2
  %196 = zext i2 %195 to i64
  br label %197
197:
  %198 = phi i64 [ %196, %190 ], [ 0, %189 ]
  %199 = phi i64 [ 16, %190 ], [ 0, %189 ]
  br i1 %463, label %486, label %200
200:
  %201 = add i64 %199, %154
  %202 = inttoptr i64 %201 to ptr
  %203 = load i64, ptr %202, align 8
  %204 = add i64 %199, %4
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = icmp ne i64 %203, %206
  %208 = zext i1 %207 to i64
  %209 = or i64 %198, %208
  br label %486
210:
  %211 = add nsw i64 %154, %464
  br i1 %460, label %275, label %268
212:
  %213 = phi i64 [ %242, %212 ], [ 0, %513 ]
  %214 = phi i64 [ %243, %212 ], [ 0, %513 ]
  %215 = shl nsw i64 %214, 3
  %216 = add nsw i64 %215, %514
  %217 = add nsw i64 %215, %5
  %218 = inttoptr i64 %216 to ptr
  %219 = load <4 x i64>, ptr %218, align 8
  %220 = add i64 %216, 32
  %221 = inttoptr i64 %220 to ptr
  %222 = load <4 x i64>, ptr %221, align 8
  %223 = add i64 %216, 64
  %224 = inttoptr i64 %223 to ptr
  %225 = load <4 x i64>, ptr %224, align 8
  %226 = inttoptr i64 %217 to ptr
  %227 = load <4 x i64>, ptr %226, align 8
  %228 = add i64 %217, 32
  %229 = inttoptr i64 %228 to ptr
  %230 = load <4 x i64>, ptr %229, align 8
  %231 = add i64 %217, 64
  %232 = inttoptr i64 %231 to ptr
  %233 = load <4 x i64>, ptr %232, align 8
  %234 = icmp ne <4 x i64> %219, %227
  %235 = icmp ne <4 x i64> %222, %230
  %236 = or <4 x i1> %234, %235
  %237 = icmp ne <4 x i64> %225, %233
  %238 = or <4 x i1> %236, %237
  %239 = bitcast <4 x i1> %238 to i4
  %240 = icmp ne i4 %239, 0
  %241 = zext i1 %240 to i64
  %242 = or i64 %213, %241
  %243 = add nuw nsw i64 %214, 12
  %244 = icmp slt i64 %243, %466
  br i1 %244, label %212, label %245
245:
  %246 = phi i64 [ 0, %513 ], [ %242, %212 ]
  %247 = add nsw i64 %514, %468
  %248 = inttoptr i64 %247 to ptr
  %249 = load <4 x i64>, ptr %248, align 8
  %250 = add i64 %247, %473
  %251 = inttoptr i64 %250 to ptr
  %252 = load <4 x i64>, ptr %251, align 8
  %253 = add i64 %247, %474
  %254 = inttoptr i64 %253 to ptr
  %255 = load <4 x i64>, ptr %254, align 8
  %256 = load <4 x i64>, ptr %481, align 8
  %257 = load <4 x i64>, ptr %483, align 8
  %258 = load <4 x i64>, ptr %485, align 8
  %259 = icmp ne <4 x i64> %249, %256
  %260 = icmp ne <4 x i64> %252, %257
  %261 = or <4 x i1> %259, %260
  %262 = icmp ne <4 x i64> %255, %258
  %263 = or <4 x i1> %261, %262
  %264 = bitcast <4 x i1> %263 to i4
  %265 = icmp ne i4 %264, 0
  %266 = zext i1 %265 to i64
  %267 = or i64 %246, %266
  br label %515
268:
  %269 = inttoptr i64 %211 to ptr
  %270 = load <2 x i64>, ptr %269, align 8
  %271 = load <2 x i64>, ptr %465, align 8
  %272 = icmp ne <2 x i64> %270, %271
  %273 = bitcast <2 x i1> %272 to i2
  %274 = zext i2 %273 to i64
  br label %275
275:
  %276 = phi i64 [ %274, %268 ], [ 0, %210 ]
  %277 = phi i64 [ 16, %268 ], [ 0, %210 ]
  br i1 %463, label %515, label %278
278:
  %279 = add i64 %277, %211
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = add i64 %277, %5
  %283 = inttoptr i64 %282 to ptr
  %284 = load i64, ptr %283, align 8
  %285 = icmp ne i64 %281, %284
  %286 = zext i1 %285 to i64
  %287 = or i64 %276, %286
  br label %515
288:
  %289 = add nsw i64 %145, 1
  %290 = and i64 %289, %449
  %291 = icmp slt i64 %290, 0
  %292 = select i1 %291, i64 %3, i64 0
  %293 = getelementptr i32, ptr %2, i64 %290
  %294 = getelementptr i32, ptr %293, i64 %292
  %295 = load i32, ptr %294, align 4
  %296 = icmp eq i32 %295, 0
  br i1 %296, label %297, label %144
297:
  %298 = phi i64 [ %450, %441 ], [ %145, %515 ], [ %290, %288 ]
  store i64 %298, ptr %0, align 8
  ret void
299:
  %300 = phi i64 [ %111, %106 ], [ %103, %102 ]
  %301 = lshr i64 %300, 32
  %302 = xor i64 %301, %300
  %303 = mul i64 %302, -2960836687051489901
  %304 = lshr i64 %303, 32
  %305 = xor i64 %304, %303
  %306 = mul i64 %305, -2960836687051489901
  %307 = lshr i64 %306, 32
  %308 = xor i64 %307, %306
  br i1 %101, label %391, label %409
309:
  %310 = phi i64 [ %348, %309 ], [ -7046029254386353131, %54 ]
  %311 = phi i64 [ %349, %309 ], [ 0, %54 ]
  %312 = shl nsw i64 %311, 3
  %313 = add nsw i64 %312, %5
  %314 = inttoptr i64 %313 to ptr
  %315 = load <8 x i32>, ptr %314, align 8
  %316 = add i64 %313, 32
  %317 = inttoptr i64 %316 to ptr
  %318 = load <8 x i32>, ptr %317, align 8
  %319 = add i64 %313, 64
  %320 = inttoptr i64 %319 to ptr
  %321 = load <8 x i32>, ptr %320, align 8
  %322 = add <8 x i32> %315, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %323 = bitcast <8 x i32> %322 to <4 x i64>
  %324 = bitcast <8 x i32> %322 to <4 x i64>
  %325 = and <4 x i64> %324, splat (i64 4294967295)
  %326 = lshr <4 x i64> %323, splat (i64 32)
  %327 = mul nuw <4 x i64> %325, %326
  %328 = add <8 x i32> %318, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %329 = bitcast <8 x i32> %328 to <4 x i64>
  %330 = bitcast <8 x i32> %328 to <4 x i64>
  %331 = and <4 x i64> %330, splat (i64 4294967295)
  %332 = lshr <4 x i64> %329, splat (i64 32)
  %333 = mul nuw <4 x i64> %331, %332
  %334 = add <8 x i32> %321, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %335 = bitcast <8 x i32> %334 to <4 x i64>
  %336 = bitcast <8 x i32> %334 to <4 x i64>
  %337 = and <4 x i64> %336, splat (i64 4294967295)
  %338 = lshr <4 x i64> %335, splat (i64 32)
  %339 = mul nuw <4 x i64> %337, %338
  %340 = add <4 x i64> %333, %327
  %341 = add <4 x i64> %340, %339
  %342 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %341)
  %343 = xor i64 %342, %310
  %344 = zext i64 %343 to i128
  %345 = mul nuw i128 %344, 15485907386658061715
  %346 = lshr i128 %345, 64
  %347 = xor i128 %346, %345
  %348 = trunc i128 %347 to i64
  %349 = add nuw nsw i64 %311, 12
  %350 = icmp slt i64 %349, %10
  br i1 %350, label %309, label %351
351:
  %352 = phi i64 [ -7046029254386353131, %54 ], [ %348, %309 ]
  %353 = add nsw i64 %56, %5
  %354 = inttoptr i64 %353 to ptr
  %355 = load <8 x i32>, ptr %354, align 8
  %356 = add i64 %353, -16
  %357 = add i64 %356, %62
  %358 = inttoptr i64 %357 to ptr
  %359 = load <8 x i32>, ptr %358, align 8
  %360 = add i64 %5, -32
  %361 = add i64 %360, %67
  %362 = inttoptr i64 %361 to ptr
  %363 = load <8 x i32>, ptr %362, align 8
  %364 = add <8 x i32> %355, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %365 = bitcast <8 x i32> %364 to <4 x i64>
  %366 = bitcast <8 x i32> %364 to <4 x i64>
  %367 = and <4 x i64> %366, splat (i64 4294967295)
  %368 = lshr <4 x i64> %365, splat (i64 32)
  %369 = mul nuw <4 x i64> %367, %368
  %370 = add <8 x i32> %359, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %371 = bitcast <8 x i32> %370 to <4 x i64>
  %372 = bitcast <8 x i32> %370 to <4 x i64>
  %373 = and <4 x i64> %372, splat (i64 4294967295)
  %374 = lshr <4 x i64> %371, splat (i64 32)
  %375 = mul nuw <4 x i64> %373, %374
  %376 = add <8 x i32> %363, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %377 = bitcast <8 x i32> %376 to <4 x i64>
  %378 = bitcast <8 x i32> %376 to <4 x i64>
  %379 = and <4 x i64> %378, splat (i64 4294967295)
  %380 = lshr <4 x i64> %377, splat (i64 32)
  %381 = mul nuw <4 x i64> %379, %380
  %382 = add <4 x i64> %375, %369
  %383 = add <4 x i64> %382, %381
  %384 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %383)
  %385 = xor i64 %384, %352
  %386 = zext i64 %385 to i128
  %387 = mul nuw i128 %386, 15485907386658061715
  %388 = lshr i128 %387, 64
  %389 = xor i128 %388, %387
  %390 = trunc i128 %389 to i64
  br label %441
391:
  %392 = phi i64 [ -7046029254386353131, %409 ], [ -7046029254386353131, %299 ], [ %439, %419 ]
  br i1 %105, label %399, label %393
393:
  %394 = shl i64 %100, 3
  %395 = add i64 %394, %5
  %396 = inttoptr i64 %395 to ptr
  %397 = load i64, ptr %396, align 8
  %398 = xor i64 %397, %392
  br label %399
399:
  %400 = phi i64 [ %398, %393 ], [ %392, %391 ]
  %401 = lshr i64 %400, 32
  %402 = xor i64 %401, %400
  %403 = mul i64 %402, -2960836687051489901
  %404 = lshr i64 %403, 32
  %405 = xor i64 %404, %403
  %406 = mul i64 %405, -2960836687051489901
  %407 = lshr i64 %406, 32
  %408 = xor i64 %407, %406
  br label %441
409:
  %410 = and i64 %100, -9223372036854775807
  %411 = icmp eq i64 %410, 1
  %412 = icmp ne i64 %6, 2
  %413 = zext i1 %412 to i64
  %414 = zext i1 %411 to i64
  %415 = add nuw nsw i64 %414, %413
  %416 = icmp eq i64 %415, 0
  br i1 %416, label %391, label %417
417:
  %418 = add i64 %5, 8
  br label %419
419:
  %420 = phi i64 [ -7046029254386353131, %417 ], [ %439, %419 ]
  %421 = phi i64 [ %415, %417 ], [ %423, %419 ]
  %422 = phi i64 [ 0, %417 ], [ %424, %419 ]
  %423 = add nsw i64 %421, -1
  %424 = add nuw nsw i64 %422, 2
  %425 = shl i64 %422, 3
  %426 = add i64 %425, %5
  %427 = inttoptr i64 %426 to ptr
  %428 = load i64, ptr %427, align 8
  %429 = xor i64 %428, -2960836687051489901
  %430 = add i64 %418, %425
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = xor i64 %432, %420
  %434 = zext i64 %429 to i128
  %435 = zext i64 %433 to i128
  %436 = mul nuw i128 %435, %434
  %437 = lshr i128 %436, 64
  %438 = xor i128 %437, %436
  %439 = trunc i128 %438 to i64
  %440 = icmp samesign ugt i64 %421, 1
  br i1 %440, label %419, label %391
441:
  %442 = phi i64 [ %98, %351 ], [ %308, %399 ]
  %443 = phi i64 [ %390, %351 ], [ %408, %399 ]
  %444 = or i64 %442, 4294967296
  %445 = mul i64 %444, -2960836687051489901
  %446 = or i64 %443, 4294967296
  %447 = xor i64 %446, %445
  %448 = lshr i64 %447, 20
  %449 = add nsw i64 %3, -1
  %450 = and i64 %448, %449
  %451 = getelementptr i32, ptr %2, i64 %450
  %452 = load i32, ptr %451, align 4
  %453 = icmp eq i32 %452, 0
  br i1 %453, label %297, label %454
454:
  %455 = getelementptr i8, ptr %1, i64 88
  %456 = load i64, ptr %455, align 8
  %457 = shl nsw i64 %6, 4
  %458 = icmp sgt i64 %6, 3
  %459 = and i64 %6, 2
  %460 = icmp eq i64 %459, 0
  %461 = inttoptr i64 %4 to ptr
  %462 = and i64 %6, 1
  %463 = icmp eq i64 %462, 0
  %464 = shl nsw i64 %6, 3
  %465 = inttoptr i64 %5 to ptr
  %466 = tail call i64 @llvm.usub.sat.i64(i64 %6, i64 12)
  %467 = icmp sgt i64 %466, 0
  %468 = shl nsw i64 %466, 3
  %469 = add nsw i64 %468, %4
  %470 = sub nsw i64 %6, %466
  %471 = add nsw i64 %470, -4
  %472 = shl i64 %471, 2
  %473 = and i64 %472, -8
  %474 = shl i64 %471, 3
  %475 = inttoptr i64 %469 to ptr
  %476 = add i64 %473, %469
  %477 = inttoptr i64 %476 to ptr
  %478 = add i64 %474, %469
  %479 = inttoptr i64 %478 to ptr
  %480 = add nsw i64 %468, %5
  %481 = inttoptr i64 %480 to ptr
  %482 = add i64 %473, %480
  %483 = inttoptr i64 %482 to ptr
  %484 = add i64 %474, %480
  %485 = inttoptr i64 %484 to ptr
  br label %144
486:
  %487 = phi i64 [ %198, %197 ], [ %209, %200 ]
  %488 = icmp eq i64 %487, 0
  br i1 %488, label %210, label %288
489:
  %490 = phi i64 [ 0, %155 ], [ %186, %156 ]
  %491 = add nsw i64 %154, %468
  %492 = inttoptr i64 %491 to ptr
  %493 = load <4 x i64>, ptr %492, align 8
  %494 = add i64 %491, %473
  %495 = inttoptr i64 %494 to ptr
  %496 = load <4 x i64>, ptr %495, align 8
  %497 = add i64 %491, %474
  %498 = inttoptr i64 %497 to ptr
  %499 = load <4 x i64>, ptr %498, align 8
  %500 = load <4 x i64>, ptr %475, align 8
  %501 = load <4 x i64>, ptr %477, align 8
  %502 = load <4 x i64>, ptr %479, align 8
  %503 = icmp ne <4 x i64> %493, %500
  %504 = icmp ne <4 x i64> %496, %501
  %505 = or <4 x i1> %503, %504
  %506 = icmp ne <4 x i64> %499, %502
  %507 = or <4 x i1> %505, %506
  %508 = bitcast <4 x i1> %507 to i4
  %509 = icmp ne i4 %508, 0
  %510 = zext i1 %509 to i64
  %511 = or i64 %490, %510
  %512 = icmp eq i64 %511, 0
  br i1 %512, label %513, label %288
513:
  %514 = add nsw i64 %154, %464
  br i1 %467, label %212, label %245
515:
  %516 = phi i64 [ %267, %245 ], [ %287, %278 ], [ %276, %275 ]
  %517 = icmp eq i64 %516, 0
  br i1 %517, label %297, label %288
}
define i64 @rehash(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr readonly %6, i64 %7) nounwind {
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
define i64 @check_steps(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7) nounwind {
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
  br i1 %18, label %500, label %19
19:
  %20 = getelementptr i8, ptr %0, i64 392
  %21 = getelementptr i8, ptr %0, i64 64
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
  %37 = tail call i64 @llvm.usub.sat.i64(i64 %13, i64 12)
  %38 = icmp sgt i64 %37, 0
  %39 = shl nsw i64 %37, 3
  %40 = sub nsw i64 %13, %37
  %41 = add nsw i64 %40, -4
  %42 = shl i64 %41, 2
  %43 = and i64 %42, -8
  %44 = shl i64 %41, 3
  %45 = getelementptr i8, ptr %6, i64 8
  %46 = getelementptr i8, ptr %2, i64 24
  %47 = getelementptr i8, ptr %2, i64 32
  %48 = getelementptr i8, ptr %2, i64 40
  %49 = shl nsw i64 %13, 3
  %50 = getelementptr i8, ptr %2, i64 88
  %51 = shl nsw i64 %13, 4
  br label %329
52:
  %53 = icmp sgt i64 %331, 1
  br i1 %53, label %329, label %500
54:
  %55 = phi i64 [ %198, %191 ], [ %68, %58 ]
  %56 = phi i64 [ 3, %191 ], [ 2, %58 ]
  %57 = getelementptr i8, ptr %6, i64 16
  store i64 %55, ptr %57, align 8
  br label %500
58:
  %59 = load i64, ptr %21, align 8
  %60 = mul nsw i64 %330, %22
  %61 = add nsw i64 %59, %60
  %62 = load i64, ptr %2, align 8
  %63 = load i64, ptr %23, align 8
  %64 = load i64, ptr %24, align 8
  %65 = load i64, ptr %25, align 8
  %66 = load i64, ptr %26, align 8
  %67 = inttoptr i64 %62 to ptr
  %68 = tail call i64 %67(i64 %61, i64 %63, i64 %64, i64 %65, i64 %66)
  %69 = load i64, ptr %24, align 8
  %70 = icmp sgt i64 %68, %69
  br i1 %70, label %54, label %71
71:
  %72 = icmp slt i64 %68, 1
  br i1 %72, label %52, label %338
73:
  %74 = icmp eq i64 %363, 0
  br i1 %74, label %326, label %75
75:
  %76 = icmp eq i64 %339, 0
  %77 = load i64, ptr %0, align 8
  br i1 %76, label %78, label %126
78:
  %79 = load i64, ptr %29, align 8
  %80 = load i64, ptr %30, align 8
  %81 = icmp sgt i64 %77, 3
  br i1 %81, label %82, label %93
82:
  %83 = phi i64 [ %90, %82 ], [ 0, %78 ]
  %84 = shl nsw i64 %83, 3
  %85 = add nsw i64 %84, %61
  %86 = add nsw i64 %84, %80
  %87 = inttoptr i64 %85 to ptr
  %88 = load <4 x i64>, ptr %87, align 8
  %89 = inttoptr i64 %86 to ptr
  store <4 x i64> %88, ptr %89, align 8
  %90 = add nuw nsw i64 %83, 4
  %91 = add nuw nsw i64 %83, 8
  %92 = icmp sgt i64 %91, %77
  br i1 %92, label %93, label %82
93:
  %94 = phi i64 [ 0, %78 ], [ %90, %82 ]
  %95 = and i64 %77, 2
  %96 = icmp eq i64 %95, 0
  br i1 %96, label %105, label %97
97:
  %98 = shl nsw i64 %94, 3
  %99 = add nsw i64 %98, %61
  %100 = add nsw i64 %98, %80
  %101 = inttoptr i64 %99 to ptr
  %102 = load <2 x i64>, ptr %101, align 8
  %103 = inttoptr i64 %100 to ptr
  store <2 x i64> %102, ptr %103, align 8
  %104 = add nsw i64 %94, 2
  br label %105
105:
  %106 = phi i64 [ %104, %97 ], [ %94, %93 ]
  %107 = and i64 %77, 1
  %108 = icmp eq i64 %107, 0
  br i1 %108, label %116, label %109
109:
  %110 = shl i64 %106, 3
  %111 = add i64 %110, %61
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = add i64 %110, %80
  %115 = inttoptr i64 %114 to ptr
  store i64 %113, ptr %115, align 8
  br label %116
116:
  %117 = load i64, ptr %31, align 8
  %118 = load i64, ptr %30, align 8
  %119 = load i64, ptr %25, align 8
  %120 = load i64, ptr %26, align 8
  %121 = inttoptr i64 %117 to ptr
  %122 = tail call i64 %121(i64 %118, i64 %79, i64 1, i64 %119, i64 %120)
  %123 = load i64, ptr %0, align 8
  %124 = shl nsw i64 %123, 3
  %125 = add nsw i64 %124, %79
  br label %126
126:
  %127 = phi i64 [ %123, %116 ], [ %77, %75 ]
  %128 = phi i64 [ %125, %116 ], [ %339, %75 ]
  %129 = load i64, ptr %29, align 8
  %130 = load i64, ptr %11, align 8
  %131 = load i64, ptr %30, align 8
  %132 = icmp sgt i64 %127, 3
  br i1 %132, label %133, label %144
133:
  %134 = phi i64 [ %141, %133 ], [ 0, %126 ]
  %135 = shl nsw i64 %134, 3
  %136 = add nsw i64 %135, %344
  %137 = add nsw i64 %135, %131
  %138 = inttoptr i64 %136 to ptr
  %139 = load <4 x i64>, ptr %138, align 8
  %140 = inttoptr i64 %137 to ptr
  store <4 x i64> %139, ptr %140, align 8
  %141 = add nuw nsw i64 %134, 4
  %142 = add nuw nsw i64 %134, 8
  %143 = icmp sgt i64 %142, %127
  br i1 %143, label %144, label %133
144:
  %145 = phi i64 [ 0, %126 ], [ %141, %133 ]
  %146 = and i64 %127, 2
  %147 = icmp eq i64 %146, 0
  br i1 %147, label %156, label %148
148:
  %149 = shl nsw i64 %145, 3
  %150 = add nsw i64 %149, %344
  %151 = add nsw i64 %149, %131
  %152 = inttoptr i64 %150 to ptr
  %153 = load <2 x i64>, ptr %152, align 8
  %154 = inttoptr i64 %151 to ptr
  store <2 x i64> %153, ptr %154, align 8
  %155 = add nsw i64 %145, 2
  br label %156
156:
  %157 = phi i64 [ %155, %148 ], [ %145, %144 ]
  %158 = and i64 %127, 1
  %159 = icmp eq i64 %158, 0
  br i1 %159, label %167, label %160
160:
  %161 = shl i64 %157, 3
  %162 = add i64 %161, %344
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = add i64 %161, %131
  %166 = inttoptr i64 %165 to ptr
  store i64 %164, ptr %166, align 8
  br label %167
167:
  %168 = shl nsw i64 %130, 4
  %169 = add nsw i64 %168, %129
  %170 = load i64, ptr %31, align 8
  %171 = load i64, ptr %30, align 8
  %172 = load i64, ptr %25, align 8
  %173 = load i64, ptr %26, align 8
  %174 = inttoptr i64 %170 to ptr
  %175 = tail call i64 %174(i64 %171, i64 %169, i64 1, i64 %172, i64 %173)
  %176 = load i64, ptr %0, align 8
  %177 = shl nsw i64 %176, 3
  %178 = add nsw i64 %177, %169
  br i1 %32, label %365, label %428
179:
  store i64 0, ptr %9, align 8
  call fastcc void @0(ptr %9, ptr nonnull readonly %2, ptr %4, i64 %5, i64 %128, i64 %178, i64 %13)
  %180 = load i64, ptr %9, align 8
  %181 = icmp slt i64 %180, 0
  %182 = select i1 %181, i64 %5, i64 0
  %183 = getelementptr i32, ptr %4, i64 %180
  %184 = getelementptr i32, ptr %183, i64 %182
  %185 = load i32, ptr %184, align 4
  %186 = icmp eq i32 %185, 0
  br i1 %186, label %187, label %326
187:
  %188 = load i64, ptr %45, align 8
  %189 = shl nsw i64 %188, 1
  %190 = icmp slt i64 %189, %5
  br i1 %190, label %191, label %500
191:
  %192 = load i64, ptr %46, align 8
  %193 = load i64, ptr %47, align 8
  %194 = load i64, ptr %48, align 8
  %195 = load i64, ptr %25, align 8
  %196 = load i64, ptr %26, align 8
  %197 = inttoptr i64 %192 to ptr
  %198 = tail call i64 %197(i64 %128, i64 %193, i64 %194, i64 %195, i64 %196)
  %199 = load i64, ptr %48, align 8
  %200 = icmp sgt i64 %198, %199
  br i1 %200, label %54, label %201
201:
  %202 = icmp slt i64 %198, 1
  br i1 %202, label %500, label %203
203:
  %204 = load i64, ptr %47, align 8
  %205 = inttoptr i64 %178 to ptr
  %206 = add nsw i64 %178, %39
  %207 = inttoptr i64 %206 to ptr
  %208 = add i64 %206, %43
  %209 = inttoptr i64 %208 to ptr
  %210 = add i64 %206, %44
  %211 = inttoptr i64 %210 to ptr
  br label %453
212:
  br i1 %38, label %213, label %246
213:
  %214 = phi i64 [ %244, %213 ], [ 0, %212 ]
  %215 = phi i64 [ %243, %213 ], [ 0, %212 ]
  %216 = shl nsw i64 %214, 3
  %217 = add nsw i64 %216, %458
  %218 = add nsw i64 %216, %178
  %219 = inttoptr i64 %217 to ptr
  %220 = load <4 x i64>, ptr %219, align 8
  %221 = add i64 %217, 32
  %222 = inttoptr i64 %221 to ptr
  %223 = load <4 x i64>, ptr %222, align 8
  %224 = add i64 %217, 64
  %225 = inttoptr i64 %224 to ptr
  %226 = load <4 x i64>, ptr %225, align 8
  %227 = inttoptr i64 %218 to ptr
  %228 = load <4 x i64>, ptr %227, align 8
  %229 = add i64 %218, 32
  %230 = inttoptr i64 %229 to ptr
  %231 = load <4 x i64>, ptr %230, align 8
  %232 = add i64 %218, 64
  %233 = inttoptr i64 %232 to ptr
  %234 = load <4 x i64>, ptr %233, align 8
  %235 = icmp ne <4 x i64> %220, %228
  %236 = icmp ne <4 x i64> %223, %231
  %237 = or <4 x i1> %235, %236
  %238 = icmp ne <4 x i64> %226, %234
  %239 = or <4 x i1> %237, %238
  %240 = bitcast <4 x i1> %239 to i4
  %241 = icmp ne i4 %240, 0
  %242 = zext i1 %241 to i64
  %243 = or i64 %215, %242
  %244 = add nuw nsw i64 %214, 12
  %245 = icmp slt i64 %244, %37
  br i1 %245, label %213, label %246
246:
  %247 = phi i64 [ 0, %212 ], [ %243, %213 ]
  %248 = add nsw i64 %458, %39
  %249 = inttoptr i64 %248 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = add i64 %248, %43
  %252 = inttoptr i64 %251 to ptr
  %253 = load <4 x i64>, ptr %252, align 8
  %254 = add i64 %248, %44
  %255 = inttoptr i64 %254 to ptr
  %256 = load <4 x i64>, ptr %255, align 8
  %257 = load <4 x i64>, ptr %207, align 8
  %258 = load <4 x i64>, ptr %209, align 8
  %259 = load <4 x i64>, ptr %211, align 8
  %260 = icmp ne <4 x i64> %250, %257
  %261 = icmp ne <4 x i64> %253, %258
  %262 = or <4 x i1> %260, %261
  %263 = icmp ne <4 x i64> %256, %259
  %264 = or <4 x i1> %262, %263
  %265 = bitcast <4 x i1> %264 to i4
  %266 = icmp ne i4 %265, 0
  %267 = zext i1 %266 to i64
  %268 = or i64 %247, %267
  br label %459
269:
  br i1 %34, label %277, label %270
270:
  %271 = inttoptr i64 %458 to ptr
  %272 = load <2 x i64>, ptr %271, align 8
  %273 = load <2 x i64>, ptr %205, align 8
  %274 = icmp ne <2 x i64> %272, %273
  %275 = bitcast <2 x i1> %274 to i2
  %276 = zext i2 %275 to i64
  br label %277
277:
  %278 = phi i64 [ 16, %270 ], [ 0, %269 ]
  %279 = phi i64 [ %276, %270 ], [ 0, %269 ]
  br i1 %36, label %459, label %280
280:
  %281 = add i64 %278, %458
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = add i64 %278, %178
  %285 = inttoptr i64 %284 to ptr
  %286 = load i64, ptr %285, align 8
  %287 = icmp ne i64 %283, %286
  %288 = zext i1 %287 to i64
  %289 = or i64 %279, %288
  br label %459
290:
  br i1 %462, label %291, label %500
291:
  %292 = load i64, ptr %50, align 8
  %293 = load i64, ptr %45, align 8
  %294 = mul nsw i64 %51, %293
  %295 = add nsw i64 %294, %292
  br i1 %32, label %296, label %307
296:
  %297 = phi i64 [ %304, %296 ], [ 0, %291 ]
  %298 = shl nsw i64 %297, 3
  %299 = add nsw i64 %298, %128
  %300 = add nsw i64 %298, %295
  %301 = inttoptr i64 %299 to ptr
  %302 = load <4 x i64>, ptr %301, align 8
  %303 = inttoptr i64 %300 to ptr
  store <4 x i64> %302, ptr %303, align 8
  %304 = add nuw nsw i64 %297, 4
  %305 = add nuw nsw i64 %297, 8
  %306 = icmp sgt i64 %305, %13
  br i1 %306, label %307, label %296
307:
  %308 = phi i64 [ 0, %291 ], [ %304, %296 ]
  br i1 %34, label %317, label %309
309:
  %310 = shl nsw i64 %308, 3
  %311 = add nsw i64 %310, %128
  %312 = add nsw i64 %310, %295
  %313 = inttoptr i64 %311 to ptr
  %314 = load <2 x i64>, ptr %313, align 8
  %315 = inttoptr i64 %312 to ptr
  store <2 x i64> %314, ptr %315, align 8
  %316 = add nsw i64 %308, 2
  br label %317
317:
  %318 = phi i64 [ %316, %309 ], [ %308, %307 ]
  br i1 %36, label %464, label %319
319:
  %320 = shl i64 %318, 3
  %321 = add i64 %320, %128
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add i64 %320, %295
  %325 = inttoptr i64 %324 to ptr
  store i64 %323, ptr %325, align 8
  br label %464
326:
  %327 = phi i64 [ %339, %73 ], [ %128, %450 ], [ %128, %496 ], [ %128, %179 ], [ %339, %338 ]
  %328 = icmp eq i64 %68, %341
  br i1 %328, label %52, label %338
329:
  %330 = phi i64 [ %14, %19 ], [ %333, %52 ]
  %331 = phi i64 [ %17, %19 ], [ %332, %52 ]
  %332 = add nsw i64 %331, -1
  %333 = add i64 %330, 1
  store i64 %330, ptr %6, align 8
  %334 = load i64, ptr %20, align 8
  %335 = inttoptr i64 %334 to ptr
  %336 = load i64, ptr %335, align 8
  %337 = icmp eq i64 %336, 0
  br i1 %337, label %58, label %500
338:
  %339 = phi i64 [ %327, %326 ], [ 0, %71 ]
  %340 = phi i64 [ %341, %326 ], [ 0, %71 ]
  %341 = add nuw nsw i64 %340, 1
  %342 = load i64, ptr %23, align 8
  %343 = mul nsw i64 %340, %22
  %344 = add nsw i64 %342, %343
  br i1 %27, label %326, label %345
345:
  %346 = load i64, ptr %28, align 8
  br label %347
347:
  %348 = phi i64 [ 0, %345 ], [ %363, %347 ]
  %349 = phi i64 [ 0, %345 ], [ %350, %347 ]
  %350 = add nuw nsw i64 %349, 1
  %351 = shl i64 %349, 3
  %352 = add i64 %351, %61
  %353 = inttoptr i64 %352 to ptr
  %354 = load i64, ptr %353, align 8
  %355 = add i64 %351, %344
  %356 = inttoptr i64 %355 to ptr
  %357 = load i64, ptr %356, align 8
  %358 = xor i64 %357, %354
  %359 = add i64 %351, %346
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = and i64 %361, %358
  %363 = or i64 %362, %348
  %364 = icmp eq i64 %10, %350
  br i1 %364, label %73, label %347
365:
  br i1 %38, label %366, label %399
366:
  %367 = phi i64 [ %397, %366 ], [ 0, %365 ]
  %368 = phi i64 [ %396, %366 ], [ 0, %365 ]
  %369 = shl nsw i64 %367, 3
  %370 = add nsw i64 %369, %128
  %371 = add nsw i64 %369, %178
  %372 = inttoptr i64 %370 to ptr
  %373 = load <4 x i64>, ptr %372, align 8
  %374 = add i64 %370, 32
  %375 = inttoptr i64 %374 to ptr
  %376 = load <4 x i64>, ptr %375, align 8
  %377 = add i64 %370, 64
  %378 = inttoptr i64 %377 to ptr
  %379 = load <4 x i64>, ptr %378, align 8
  %380 = inttoptr i64 %371 to ptr
  %381 = load <4 x i64>, ptr %380, align 8
  %382 = add i64 %371, 32
  %383 = inttoptr i64 %382 to ptr
  %384 = load <4 x i64>, ptr %383, align 8
  %385 = add i64 %371, 64
  %386 = inttoptr i64 %385 to ptr
  %387 = load <4 x i64>, ptr %386, align 8
  %388 = icmp ne <4 x i64> %373, %381
  %389 = icmp ne <4 x i64> %376, %384
  %390 = or <4 x i1> %388, %389
  %391 = icmp ne <4 x i64> %379, %387
  %392 = or <4 x i1> %390, %391
  %393 = bitcast <4 x i1> %392 to i4
  %394 = icmp ne i4 %393, 0
  %395 = zext i1 %394 to i64
  %396 = or i64 %368, %395
  %397 = add nuw nsw i64 %367, 12
  %398 = icmp slt i64 %397, %37
  br i1 %398, label %366, label %399
399:
  %400 = phi i64 [ 0, %365 ], [ %396, %366 ]
  %401 = add nsw i64 %128, %39
  %402 = add nsw i64 %178, %39
  %403 = inttoptr i64 %401 to ptr
  %404 = load <4 x i64>, ptr %403, align 8
  %405 = add i64 %401, %43
  %406 = inttoptr i64 %405 to ptr
  %407 = load <4 x i64>, ptr %406, align 8
  %408 = add i64 %401, %44
  %409 = inttoptr i64 %408 to ptr
  %410 = load <4 x i64>, ptr %409, align 8
  %411 = inttoptr i64 %402 to ptr
  %412 = load <4 x i64>, ptr %411, align 8
  %413 = add i64 %402, %43
  %414 = inttoptr i64 %413 to ptr
  %415 = load <4 x i64>, ptr %414, align 8
  %416 = add i64 %402, %44
  %417 = inttoptr i64 %416 to ptr
  %418 = load <4 x i64>, ptr %417, align 8
  %419 = icmp ne <4 x i64> %404, %412
  %420 = icmp ne <4 x i64> %407, %415
  %421 = or <4 x i1> %419, %420
  %422 = icmp ne <4 x i64> %410, %418
  %423 = or <4 x i1> %421, %422
  %424 = bitcast <4 x i1> %423 to i4
  %425 = icmp ne i4 %424, 0
  %426 = zext i1 %425 to i64
  %427 = or i64 %400, %426
  br label %450
428:
  br i1 %34, label %437, label %429
429:
  %430 = inttoptr i64 %128 to ptr
  %431 = load <2 x i64>, ptr %430, align 8
  %432 = inttoptr i64 %178 to ptr
  %433 = load <2 x i64>, ptr %432, align 8
  %434 = icmp ne <2 x i64> %431, %433
  %435 = bitcast <2 x i1> %434 to i2
  %436 = zext i2 %435 to i64
  br label %437
437:
  %438 = phi i64 [ 16, %429 ], [ 0, %428 ]
  %439 = phi i64 [ %436, %429 ], [ 0, %428 ]
  br i1 %36, label %450, label %440
440:
  %441 = add i64 %438, %128
  %442 = inttoptr i64 %441 to ptr
  %443 = load i64, ptr %442, align 8
  %444 = add i64 %438, %178
  %445 = inttoptr i64 %444 to ptr
  %446 = load i64, ptr %445, align 8
  %447 = icmp ne i64 %443, %446
  %448 = zext i1 %447 to i64
  %449 = or i64 %439, %448
  br label %450
450:
  %451 = phi i64 [ %427, %399 ], [ %449, %440 ], [ %439, %437 ]
  %452 = icmp eq i64 %451, 0
  br i1 %452, label %326, label %179
453:
  %454 = phi i1 [ false, %203 ], [ %462, %459 ]
  %455 = phi i64 [ 0, %203 ], [ %456, %459 ]
  %456 = add nuw nsw i64 %455, 1
  %457 = mul nsw i64 %455, %49
  %458 = add nsw i64 %457, %204
  br i1 %32, label %212, label %269
459:
  %460 = phi i64 [ %268, %246 ], [ %289, %280 ], [ %279, %277 ]
  %461 = icmp eq i64 %460, 0
  %462 = or i1 %454, %461
  %463 = icmp eq i64 %456, %198
  br i1 %463, label %290, label %453
464:
  %465 = add nsw i64 %295, %49
  br i1 %32, label %466, label %477
466:
  %467 = phi i64 [ %474, %466 ], [ 0, %464 ]
  %468 = shl nsw i64 %467, 3
  %469 = add nsw i64 %468, %178
  %470 = add nsw i64 %468, %465
  %471 = inttoptr i64 %469 to ptr
  %472 = load <4 x i64>, ptr %471, align 8
  %473 = inttoptr i64 %470 to ptr
  store <4 x i64> %472, ptr %473, align 8
  %474 = add nuw nsw i64 %467, 4
  %475 = add nuw nsw i64 %467, 8
  %476 = icmp sgt i64 %475, %13
  br i1 %476, label %477, label %466
477:
  %478 = phi i64 [ 0, %464 ], [ %474, %466 ]
  br i1 %34, label %487, label %479
479:
  %480 = shl nsw i64 %478, 3
  %481 = add nsw i64 %480, %178
  %482 = add nsw i64 %480, %465
  %483 = inttoptr i64 %481 to ptr
  %484 = load <2 x i64>, ptr %483, align 8
  %485 = inttoptr i64 %482 to ptr
  store <2 x i64> %484, ptr %485, align 8
  %486 = add nsw i64 %478, 2
  br label %487
487:
  %488 = phi i64 [ %486, %479 ], [ %478, %477 ]
  br i1 %36, label %496, label %489
489:
  %490 = shl i64 %488, 3
  %491 = add i64 %490, %178
  %492 = inttoptr i64 %491 to ptr
  %493 = load i64, ptr %492, align 8
  %494 = add i64 %490, %465
  %495 = inttoptr i64 %494 to ptr
  store i64 %493, ptr %495, align 8
  br label %496
496:
  %497 = load i64, ptr %45, align 8
  %498 = add nsw i64 %497, 1
  store i64 %498, ptr %45, align 8
  %499 = trunc i64 %498 to i32
  store i32 %499, ptr %184, align 4
  br label %326
500:
  %501 = phi i64 [ 0, %8 ], [ %56, %54 ], [ 5, %290 ], [ 5, %201 ], [ 4, %187 ], [ 1, %329 ], [ 0, %52 ]
  ret i64 %501
}
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
